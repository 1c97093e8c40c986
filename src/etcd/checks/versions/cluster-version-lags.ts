import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import { uptimeMs } from '../../analysis/counters.ts';
import { answersOf } from '../../../model/reply.ts';
import { compareVersions, minorOf, parseVersion, type Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

/** The cluster version follows the oldest member within seconds. If it does not, a member is still old or was never started, and new features stay disabled. */
export default check({
	id: 'etcd/cluster-version-lags',
	title: 'Cluster version is lower than all member versions',
	remedy: 'Look for a member that was not upgraded, not started or not removed. Then check the log of the leader.',
	severity: 'warning',
	needs: ['now', 'versions', 'metrics'],
	helps: ['statuses', 'memberLists'],
	params: {
		minutes: {
			default: 5,
			unit: 'minutes',
			description: 'Time after a member start in which the cluster version can still rise',
			source: 'Quorum default: the leader sets the cluster version within seconds of the last member start',
		},
	},
	*run({ now, versions, statuses, memberLists, metrics }, { minutes }) {
		if (answersOf(statuses).some(({ answer }) => answer.downgradeTarget !== undefined)) {
			yield { notApplicable: t('During a downgrade, a lower cluster version is expected.') };
			return;
		}
		const reported = yield* compared(versions, 'versions', { statuses, memberLists });
		const servers = reported.flatMap(({ answer }) => versionIn(answer.server)).sort(compareVersions);
		const clusters = reported.flatMap(({ answer }) => versionIn(answer.cluster)).sort(compareVersions);
		const [oldest, cluster] = [servers[0], clusters.at(-1)];
		if (reported.length > 0 && (!oldest || !cluster)) {
			yield { unknown: t('The cluster version has not been set yet.'), missing: ['versions'] };
		} else if (oldest && cluster && isOlderMinor(cluster, oldest)) {
			if (!answersOf(metrics).some(({ answer }) => (uptimeMs(answer.first, now) ?? 0) > minutes * 60_000)) {
				yield {
					unknown: t(
						'No member is known to have run for {0} {0|minute|minutes}. The cluster version can still rise.',
						minutes,
					),
					missing: ['metrics'],
				};
				return;
			}
			yield {
				message: t(
					'The cluster version is {0}, but all responding members run {1} or later.',
					minorOf(cluster),
					minorOf(oldest),
				),
				subject: { kind: 'cluster' },
				anchor: etcdImage(),
			};
		}
	},
});

function versionIn(text: string): Version[] {
	const version = parseVersion(text);
	return version ? [version] : [];
}

function isOlderMinor(a: Version, b: Version): boolean {
	return compareVersions({ ...a, patch: 0 }, { ...b, patch: 0 }) < 0;
}
