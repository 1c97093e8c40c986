import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import { formatDuration } from '../../../base/duration.ts';
import { boundsWords, isSlower, latenciesOf, type Latency } from '../../analysis/latency.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** A disk that is much slower than the others is a problem of that host. */
export default check({
	id: 'etcd/one-slow-disk',
	title: 'Disk of one member is much slower than the others',
	remedy: 'Check that host for a failing disk, a noisy neighbor, or a full or shared volume.',
	severity: 'warning',
	symptomOf: ['slowDisk'],
	needs: ['metrics', 'now'],
	helps: ['statuses', 'memberLists'],
	params: {
		ratio: {
			default: 3,
			unit: 'ratio',
			description: 'Minimum ratio of the slowest disk to the next slowest one',
			source: 'Quorum default: hosts of the same type differ less',
		},
		fromMs: {
			default: 5,
			unit: 'milliseconds',
			description: 'Minimum p99 latency of a slow disk',
			source: 'Quorum default: half of the limit in the etcd FAQ',
		},
	},
	*run(facts, { ratio, fromMs }) {
		const metrics = yield* compared(facts.metrics, 'metrics', facts);
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} WAL fsyncs {2}.', member, count, span);
		if (metrics.length < 2) {
			yield { notApplicable: t('There are fewer than two members to compare.') };
			return;
		}
		const latencies = yield* latenciesOf({ ...facts, metrics }, 'etcd_disk_wal_fsync_duration_seconds', tooFew);
		const [slowest, next] = latencies.sort((a, b) => b.p99.lower - a.p99.lower);
		if (slowest && next && isFarSlower(slowest, next, ratio, fromMs)) {
			yield {
				message: t(
					'{0}: p99 WAL fsync latency is {1} {2}. On the other members it is at most {3}.',
					labelOf(slowest.reply),
					boundsWords(slowest.p99),
					slowest.span,
					formatDuration(next.p99.upper * 1000),
				),
				subject: subjectOf(slowest.reply),
				anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], slowest.reply),
			};
		}
	},
});

/** Compares the bounds of the buckets, so the result is true for any value within them. */
function isFarSlower(slowest: Latency, next: Latency, ratio: number, fromMs: number): boolean {
	return isSlower(slowest, fromMs) && slowest.p99.lower * 1000 >= fromMs && slowest.p99.lower >= next.p99.upper * ratio;
}
