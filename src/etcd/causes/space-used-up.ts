import { newestOf, sampleValue } from '../analysis/counters.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { objectsByResource } from '../analysis/load-by-resource.ts';
import { findingsAbout, nameOf, namesOf } from '../analysis/names.ts';
import { fitsAfterDefragmentation, sizesOf, type Space } from '../analysis/space.ts';
import { isDown } from '../analysis/quorum.ts';
import { formatBytes } from '../../base/bytes.ts';
import { cause } from '../../engine/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf, silencesOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** Also before the quota is reached. The first step depends on what uses the space: a smaller quota, free pages, old revisions, or live data. */
export default cause({
	id: 'etcd/space-used-up',
	title: 'Database fills its space quota',
	needs: ['statuses', 'metrics'],
	uses: ['apiServerMetrics'],
	explains: [
		'etcd/alarm-nospace',
		'etcd/quota-near-limit',
		'etcd/quotas-differ',
		'etcd/database-fragmented',
		'etcd/database-growing',
		'etcd/no-compaction',
		'etcd/health-failing',
		'etcd/proposals-failing',
		'etcd/requests-failing',
	],
	*find(facts, findings) {
		const sizes = sizesOf(facts);
		const near = findings.filter(({ check }) => check === 'etcd/quota-near-limit');
		const isReached = findings.some(({ check }) => check === 'etcd/alarm-nospace');
		const full = isReached
			? sizes.filter(({ isFull }) => isFull)
			: sizes.filter(({ from }) => findingsAbout(near, [from]).length > 0);
		const [first] = full;
		if (!first) {
			return;
		}
		const isAll = full.length === sizes.length && full.length > 1;
		const quota = formatBytes(first.quotaBytes);
		const action = actionOf(first, full, Math.max(...sizes.map(each => each.quotaBytes)), facts);
		yield {
			because: !isReached
				? t('writes will fail when the database reaches its space quota of {0}', quota)
				: isAll
					? t('the database has reached its space quota of {0} (NOSPACE)', quota)
					: t(
							'the database of {0} has reached its space quota of {1} (NOSPACE)',
							namesOf(full.map(each => nameOf(each.from))),
							quota,
						),
			evidence: [
				evidenceOf(full.reduce((most, each) => (each.inUseBytes > most.inUseBytes ? each : most))),
				...objectsByResource(facts.apiServerMetrics),
			],
			action: isReached ? t('{0} Then run `etcdctl alarm disarm`.', action) : action,
			impact: isReached || near.some(({ severity }) => severity === 'error') ? 'writes' : 'load',
			anchor: etcdFlagAnchor(['quota-backend-bytes'], first.from),
		};
	},
});

function evidenceOf({ from, sizeBytes, inUseBytes }: Space): string {
	return t(
		'{0} uses {1}: {2} for data, {3} are free after a defragmentation.',
		nameOf(from),
		formatBytes(sizeBytes),
		formatBytes(inUseBytes),
		formatBytes(sizeBytes - inUseBytes),
	);
}

function actionOf(
	{ from, quotaBytes }: Space,
	full: readonly Space[],
	largest: number,
	facts: Pick<Facts, 'statuses' | 'metrics'>,
): string {
	const down = silencesOf(facts.statuses).filter(isDown);
	if (down.length > 0) {
		// A restart or a defragmentation stops its member, which can be the one that quorum needs.
		return t('First start {0} again. Free space afterwards, on one member at a time.', namesOf(down.map(nameOf)));
	}
	if (largest > quotaBytes) {
		return t(
			'Set --quota-backend-bytes of {0} to {1}, as on the other members, and restart it.',
			nameOf(from),
			largest,
		);
	}
	if (full.every(each => fitsAfterDefragmentation(each.inUseBytes, each.quotaBytes))) {
		return t('Run `etcdctl defrag` on one member at a time, the leader last.');
	}
	return hasOldRevisions(facts)
		? t(
				'Run `etcdctl compact {0}`, then `etcdctl defrag` on one member at a time, the leader last.',
				Math.max(...answersOf(facts.statuses).map(({ answer }) => answer.revision)),
			)
		: t(
				'Nearly all data is current, so a compaction frees little. Delete keys that are not needed, or raise --quota-backend-bytes on all members (at most 8 GiB).',
			);
}

/** Whether there are clearly more revisions than keys. Also true if the metrics do not show it. */
function hasOldRevisions({ metrics }: Pick<Facts, 'metrics'>): boolean {
	const [reply] = answersOf(metrics);
	const [revision, compacted = 0, keys] = ['current_revision', 'compact_revision', 'keys_total'].map(
		name => reply && sampleValue(newestOf(reply), `etcd_debugging_mvcc_${name}`),
	);
	return revision === undefined || keys === undefined || revision - Math.max(0, compacted) > 1.2 * keys;
}
