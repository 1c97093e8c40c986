import { check } from '../../../engine/check.ts';
import { containersOf } from '../../analysis/pods.ts';
import { fieldOf, itemsOf, type Json, type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';
import { memoize } from '../../../base/memoize.ts';

/** A snapshot is needed to recover if a majority of the members is lost. */
export default check({
	id: 'kubernetes/no-backup-known',
	title: 'No etcd backup found',
	remedy: 'Take etcd snapshots on a schedule and store them outside the cluster.',
	severity: 'warning',
	needs: ['cronJobs', 'etcdSnapshotFiles', 'druidEtcds', 'pods', 'etcdAccess'],
	*run({ cronJobs, etcdSnapshotFiles, druidEtcds, pods, etcdAccess }) {
		const hasJob = cronJobs.objects.some(job =>
			containersOf(fieldOf(job, 'spec', 'jobTemplate', 'spec', 'template', 'spec')).some(savesSnapshots),
		);
		const hasPod = pods.objects.some(pod => isBackupPod(pod));
		if (etcdAccess.distribution === 'managed') {
			yield { notApplicable: t('This control plane is managed: the provider operates etcd.') };
		} else if (!hasJob && !hasPod && etcdSnapshotFiles.objects.length === 0 && druidEtcds.objects.length === 0) {
			// Jobs on a host are not visible in the API.
			yield {
				unknown: t(
					'No etcd snapshots or snapshot jobs found in the API. Backups that run outside the cluster are not visible here.',
				),
			};
		}
	},
});

const isBackupPod = memoize((pod: KubeObject) => containersOf(fieldOf(pod, 'spec')).some(savesSnapshots));

function savesSnapshots(container: Json): boolean {
	const words = [...itemsOf(container, 'command'), ...itemsOf(container, 'args')].join(' ');
	return /etcdctl\b.*\bsnapshot\s+save\b|etcd-snapshot|etcd-backup|etcdbrctl/.test(
		`${words} ${textOf(container, 'image') ?? ''}`,
	);
}
