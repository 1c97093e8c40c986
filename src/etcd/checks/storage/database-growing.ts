import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { formatBytes, MiB } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import { toldTwice, watchOf, windowWords } from '../../analysis/counters.ts';
import { shortAge } from '../../../base/short-age.ts';
import { formatDuration } from '../../../base/duration.ts';
import type { Facts, Status } from '../../../model/facts.ts';
import { growthOf, type Size } from '../../analysis/growth.ts';
import { quotaOf } from '../../../model/members.ts';
import { answered, isAnswered, labelOf, subjectOf } from '../../../model/reply.ts';
import { raisedQuotaOf } from '../../analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';

const hourMs = 3_600_000;
const shortestWindowMs = 5000;
/** A forecast reaches at most this many times as far as the runs that it is based on. */
const farthest = 5;

/**
 * At the quota, the cluster rejects all writes. Uses the earlier runs on this machine if they are sufficient. Otherwise only
 * info, because a window of seconds is a weak basis for a forecast.
 */
export default check({
	id: 'etcd/database-growing',
	title: 'Database will soon reach its space quota',
	remedy:
		'Find the client that writes the most, and check that old revisions are compacted. If the data is needed, raise --quota-backend-bytes.',
	needsRestart: true,
	severity: 'info',
	needs: ['metrics', 'now'],
	helps: ['statuses', 'earlierSizes'],
	params: {
		hours: {
			default: 4,
			unit: 'hours',
			description: 'Hours until the database reaches its quota, at the growth rate in the window',
			source: 'etcd mixin alert etcdExcessiveDatabaseGrowth, which uses the growth of 4 hours',
		},
		forecastHours: {
			default: 72,
			unit: 'hours',
			description: 'Hours until the database reaches its quota, at the growth rate in earlier runs',
			source: 'Quorum default: a weekend',
		},
		fromBytes: {
			default: MiB,
			unit: 'bytes',
			description: 'Minimum growth in the window, because the file grows in steps',
			source: 'Quorum default',
		},
	},
	*run({ metrics, statuses, earlierSizes, now }, { hours, forecastHours, fromBytes }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const watch = watchOf(reply);
			const status = statuses.find(({ endpoint }) => endpoint === reply.endpoint);
			const quota = status && quotaOf(status, metrics);
			const about = {
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['quota-backend-bytes', 'auto-compaction-retention'], reply),
				...(quota !== undefined && raisedQuotaOf({ statuses, metrics }, quota)),
			};
			const sizes = status && isAnswered(status) ? sizesOf(status.answer, earlierSizes, now) : [];
			const forecast = quota === undefined ? undefined : forecastOf(sizes, quota, forecastHours * hourMs);
			if (forecast !== undefined) {
				yield { ...about, message: `${labelOf(reply)}: ${forecast}`, severity: 'warning' };
				continue;
			}
			if (!watch || watch.seconds * 1000 < shortestWindowMs || quota === undefined) {
				yield {
					unknown: t(
						'{0}: calculating the growth rate of the database requires two samples, at least 5 s apart, and the space quota.',
						labelOf(reply),
					),
				};
				continue;
			}
			const [before, after] = (yield* toldTwice(watch, 'etcd_mvcc_db_total_size_in_bytes')) ?? [0, 0];
			const grown = after - before;
			const leftMs = ((quota - after) / grown) * watch.seconds * 1000;
			if (grown > fromBytes && quota > after && leftMs < hours * hourMs) {
				yield {
					...about,
					message: t(
						'{0}: the database grew by {1} {2}. At this rate, it reaches its quota of {3} in {4}.',
						labelOf(reply),
						formatBytes(grown),
						windowWords(watch.seconds * 1000),
						formatBytes(quota),
						formatDuration(leftMs),
					),
				};
			}
		}
	},
});

function sizesOf({ memberId, dbSizeBytes }: Status, earlier: Facts['earlierSizes'], now: number): Size[] {
	const own = earlier.filter(each => each.memberId === memberId && each.takenAt < now);
	return [...own.map(({ takenAt, dbSizeBytes: bytes }) => ({ at: takenAt, bytes })), { at: now, bytes: dbSizeBytes }];
}

/** Undefined if the database does not reach its quota within the limit. */
function forecastOf(sizes: readonly Size[], quota: number, limitMs: number): string | undefined {
	const growth = growthOf(sizes);
	const leftMs = growth ? (quota - (sizes.at(-1)?.bytes ?? 0)) / growth.bytesPerMs : 0;
	return growth && leftMs > 0 && leftMs < Math.min(limitMs, growth.periodMs * farthest)
		? t(
				'writes stop in about {0}, when the database reaches its quota of {1}. It grew by {2} in {3} ({4} runs).',
				shortAge(leftMs),
				formatBytes(quota),
				formatBytes(growth.bytes),
				formatDuration(growth.periodMs),
				growth.count,
			)
		: undefined;
}
