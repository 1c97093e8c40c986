import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared, ofCluster } from '../../analysis/cluster.ts';
import { newestOf, uptimeMs } from '../../analysis/counters.ts';
import type { Facts } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { versionGroupsOf } from '../../analysis/version-groups.ts';
import { t } from '../../../base/localize.ts';

/** Different versions are only for the time of an upgrade: the cluster has only the features of its oldest member. */
export default check({
	id: 'etcd/version-skew',
	title: 'Members run different versions',
	remedy: 'Finish the upgrade, one minor version at a time, until all members run the same version.',
	needsRestart: true,
	// Source: etcd's upgrade guides; members more than one minor version apart reject each other.
	severity: 'warning',
	needs: ['now', 'statuses'],
	helps: ['memberLists', 'metrics'],
	params: {
		upgradeMinutes: {
			default: 60,
			unit: 'minutes',
			description: 'Time after a member start in which different patch versions count as an upgrade in progress (info)',
			source: 'Quorum default: a rolling upgrade takes less than one hour',
		},
	},
	*run(facts, { upgradeMinutes }) {
		const groups = versionGroupsOf(yield* compared(facts.statuses, 'statuses', facts));
		const [oldest, newest] = [groups[0], groups.at(-1)];
		if (!oldest || !newest || oldest === newest) {
			return;
		}
		const minors = newest.version.minor - oldest.version.minor;
		const isApart = newest.version.major !== oldest.version.major || minors > 1;
		const versions = groups.map(({ text, names }) => t('{0} on {1}', text, names)).join('; ');
		yield {
			message: isApart
				? t('Member versions are more than one minor version apart: {0}.', versions)
				: minors === 1
					? t('Members run two different minor versions: {0}.', versions)
					: t('Members run different patch versions: {0}.', versions),
			severity: isApart ? 'error' : minors === 1 || isUpgradeOver(facts, upgradeMinutes) ? 'warning' : 'info',
			subject: { kind: 'cluster' },
			anchor: etcdImage(oldest.replies[0]),
		};
	},
});

/** Whether every member has run for so long that no upgrade is in progress. */
function isUpgradeOver(
	{ statuses, metrics, now }: Pick<Facts, 'statuses' | 'metrics' | 'now'>,
	minutes: number,
): boolean {
	const uptimes = answersOf(ofCluster(statuses, statuses)).map(({ endpoint }) => {
		const page = answersOf(metrics).find(reply => reply.endpoint === endpoint);
		return page ? uptimeMs(newestOf(page), now) : undefined;
	});
	return uptimes.every(uptime => uptime !== undefined && uptime >= minutes * 60_000);
}
