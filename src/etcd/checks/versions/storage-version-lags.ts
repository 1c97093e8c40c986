import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import type { Facts } from '../../../model/facts.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { compareVersions, minorOf, parseVersion, type Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

/** The storage version follows the cluster version after the next raft snapshot. Until then, a further upgrade must wait. */
export default check({
	id: 'etcd/storage-version-lags',
	title: 'Storage version is behind the cluster version',
	remedy: 'Let the member take its next raft snapshot (by default after 10,000 writes) before you upgrade again.',
	// Source: etcd's log "Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster."
	severity: 'warning',
	isHygiene: true,
	needs: ['statuses', 'versions'],
	params: {
		minEntries: {
			default: 10_000,
			unit: 'entries',
			description: 'Minimum number of applied entries. Below it, no raft snapshot is due.',
			source: 'DefaultSnapshotCount of etcd 3.6; a new cluster reports 3.5 for some seconds',
		},
	},
	*run({ statuses, versions }, { minEntries }) {
		const members = yield* answered(ofCluster(statuses, statuses), 'statuses');
		// A learner that still receives its data reports the old version until its first own snapshot.
		const voters = members.filter(({ answer }) => !answer.isLearner);
		const recent = voters.filter(({ answer }) => (parseVersion(answer.version)?.minor ?? 0) >= 6);
		if (voters.length > 0 && recent.length === 0) {
			yield { notApplicable: t('Members before etcd 3.6 have no storage version.') };
		}
		for (const reply of recent) {
			const cluster = clusterVersionAt(reply.endpoint, versions);
			const storage = parseVersion(reply.answer.storageVersion ?? '');
			if (!cluster || !storage) {
				yield {
					unknown: t('{0} does not report its storage version or cluster version.', labelOf(reply)),
					missing: ['statuses', 'versions'],
				};
			} else if (compareVersions({ ...storage, patch: 0 }, { ...cluster, patch: 0 }) < 0) {
				yield reply.answer.raftAppliedIndex < minEntries
					? { notApplicable: t('The raft snapshot that updates the storage version is not due yet.') }
					: {
							message: t(
								'{0} has storage version {1}, but the cluster version is {2}.',
								labelOf(reply),
								minorOf(storage),
								minorOf(cluster),
							),
							subject: subjectOf(reply),
							anchor: etcdImage(reply),
						};
			}
		}
	},
});

function clusterVersionAt(endpoint: string, versions: Facts['versions']): Version | undefined {
	const reported = answersOf(versions).find(reply => reply.endpoint === endpoint);
	return parseVersion(reported?.answer.cluster ?? '');
}
