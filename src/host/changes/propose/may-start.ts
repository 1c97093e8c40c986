import type { EtcdFolder } from '../../../model/host.ts';
import { isRancherSettingOn } from '../../../model/rancher.ts';
import { isEmptyServer, isRead } from '../../analysis/machine.ts';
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
		// A folder that etcd has not used for long can be an old copy.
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

/** A member that was removed is no longer listed, and a forced new cluster lists only itself. */
function isOfCluster({ members: stored }: EtcdFolder, { machine, machines, members, one }: Subject): boolean {
	const others = machines
		.filter(other => other.name !== machine.name)
		.map(({ state }) => state.etcdData?.members ?? []);
	const lists = (members.length > 0 ? [members] : others).filter(({ length }) => length > 0);
	const own = stored?.filter(({ name }) => name === one.flags['name']) ?? [];
	const sought = own.length > 0 ? own : (stored ?? []);
	const fits = (list: readonly { readonly id: string }[]): boolean =>
		list.some(({ id }) => sought.some(each => each.id === id)) && (stored?.length !== 1 || list.length === 1);
	return stored === undefined || lists.every(fits);
}
