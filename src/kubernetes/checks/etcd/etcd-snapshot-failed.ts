import { check } from '../../../engine/check.ts';
import { describeOtherDatastore, findDatastore } from '../../analysis/etcd/datastore.ts';
import { installed, problemWith } from '../../analysis/problem.ts';
import { provenNow } from '../../analysis/time.ts';
import { fieldOf, type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/** A recovery loses everything written since the last successful snapshot. */
export default check({
	id: 'kubernetes/etcd-snapshot-failed',
	title: 'K3s or RKE2 snapshots are failing or too old',
	remedy: byInstallation({
		usual: 'Check the error, for example disk space or access to S3. Then save a snapshot with K3s or RKE2.',
		rancher: ({ program }) =>
			t('Check the error, for example disk space or access to S3. Then run `{0}`.', `${program} etcd-snapshot save`),
	}),
	severity: 'warning',
	needs: ['etcdSnapshotFiles', 'now'],
	uses: ['nodes', 'savedObjects'],
	params: {
		hours: {
			default: 25,
			unit: 'hours',
			description: 'Maximum age of the newest snapshot, in hours',
			source: 'Two snapshot intervals of K3s and RKE2 (12 hours each) plus one hour',
		},
	},
	*run(facts, { hours }) {
		const [{ etcdSnapshotFiles, nodes }, now] = [facts, provenNow(facts)];
		const files = yield* installed(etcdSnapshotFiles, 'K3s/RKE2');
		const datastore = findDatastore(nodes?.objects ?? []);
		if (etcdSnapshotFiles.served && files.length === 0 && datastore !== 'etcd') {
			yield datastore === 'other'
				? { notApplicable: describeOtherDatastore() }
				: { unknown: t('No server node is visible, so it is not known whether the cluster uses etcd.') };
			return;
		}
		const timeOf = (file: KubeObject) =>
			Date.parse(textOf(file, 'status', 'creationTime') ?? file.metadata.creationTimestamp ?? '') || 0;
		const good = files.filter(
			file => fieldOf(file, 'status', 'error') === undefined && fieldOf(file, 'status', 'readyToUse') !== false,
		);
		const newestGood = Math.max(0, ...good.map(timeOf));
		for (const file of files.filter(
			each => fieldOf(each, 'status', 'error') !== undefined && timeOf(each) > newestGood,
		)) {
			yield problemWith(
				file,
				t(
					'Snapshot {0} failed: {1}',
					textOf(file, 'spec', 'snapshotName') ?? file.metadata.name,
					textOf(file, 'status', 'error', 'message') ?? '?',
				),
				{ severity: 'error' },
			);
		}
		if (etcdSnapshotFiles.served && now - newestGood > hours * 3_600_000) {
			yield {
				message:
					newestGood === 0
						? t('No usable etcd snapshot found.')
						: t('The newest etcd snapshot is {0} old.', formatRoughly(now - newestGood)),
				subject: { kind: 'cluster' },
			};
		} else if (good.length > 0 && good.every(file => textOf(file, 'spec', 'location')?.startsWith('file://'))) {
			yield {
				message: t('All etcd snapshots are stored on the servers themselves.'),
				subject: { kind: 'cluster' },
				severity: 'info',
			};
		}
	},
});
