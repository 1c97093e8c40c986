import type { EtcdFolder } from '../../../model/host.ts';
import { isRancherSettingOn } from '../../../model/rancher.ts';
import { isEmptyServer, isRead } from '../../analysis/machine.ts';
import { isOfAnotherCluster } from '../../analysis/own-cluster.ts';
import { dropInPrefix } from '../../systemd-unit.ts';
import type { Correction } from './correction.ts';
import { isOfData } from './safe-corrections.ts';
import { findValue, isRecentlyEdited, type Subject } from './subject.ts';

/** Whether the member of this host has the data of the present cluster after these edits. The plan checks that again. */
export function mayStartMember(subject: Subject, corrections: readonly Correction[]): boolean {
	const { state } = subject.machine;
	const { etcdData, unusedEtcdData, rancher, files } = state;
	if (files.some(({ path }) => path.includes(`.d/${dropInPrefix}`) && !path.endsWith('-join.conf'))) {
		return false;
	}
	if (rancher) {
		return !isEmptyServer(state) && !isRancherSettingOn(rancher, 'cluster-reset');
	}
	if (etcdData?.missingMount) {
		return false;
	}
	const returning = corrections.filter(
		({ key }) => isOfData(key) || /^(?:--config-file|Environment|ExecStart)/.test(key),
	);
	if (returning.length > 0 && unusedEtcdData) {
		// A folder that etcd has not used for long can be an old copy, and so can one beside the empty mount point of a disk.
		if (etcdData?.exists && etcdData.databaseBytes === undefined) {
			return false;
		}
		const isRecent = ({ path }: Correction): boolean => isRecentlyEdited(path, state);
		return returning.every(isRecent) && unusedEtcdData.members !== undefined && isOfCluster(unusedEtcdData, subject);
	}
	if (!etcdData) {
		// The data was not looked at, so only the words are offered, as for any other fault of that host.
		return (state.isSaved === true || !isRead(state, 'data')) && returning.length === 0;
	}
	const hasLog = etcdData.walFiles > 0 || Boolean(findValue(subject, '--wal-dir'));
	return etcdData.databaseBytes !== undefined && hasLog && isOfCluster(etcdData, subject);
}

function isOfCluster({ members: stored = [] }: EtcdFolder, subject: Subject): boolean {
	return !isOfAnotherCluster(stored, subject.machine, subject);
}
