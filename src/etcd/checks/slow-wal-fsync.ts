import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { check } from '../../engine/check.ts';
import { isSlower, latenciesOf, quantileWords } from '../analysis/latency.ts';
import { labelOf, subjectOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** etcd confirms a write once it is in the WAL on disk: a slow disk slows all writes, a very slow one causes elections. */
export default check({
	id: 'etcd/slow-wal-fsync',
	title: 'WAL fsync is slow',
	remedy:
		'Move other workloads off the disk of etcd, or move etcd with its data directory to a dedicated, fast local disk (SSD or NVMe). Stop one member at a time, and only while the cluster tolerates a failure.',
	// Source: etcd's FAQ and mixin.
	severity: 'warning',
	needs: ['metrics', 'now'],
	params: {
		warnMs: {
			default: 10,
			unit: 'milliseconds',
			description: 'p99 latency that causes a warning',
			source: 'etcd FAQ: p99 should be below 10 ms',
		},
		errorMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'p99 latency that causes an error',
			source: 'etcd mixin alert etcdHighFsyncDurations',
		},
	},
	*run(facts, { warnMs, errorMs }) {
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} WAL fsyncs {2}.', member, count, span);
		for (const latency of yield* latenciesOf(facts, 'etcd_disk_wal_fsync_duration_seconds', tooFew)) {
			if (isSlower(latency, warnMs)) {
				const { reply, p99, count, span } = latency;
				yield {
					message: t(
						'{0}: p99 WAL fsync latency is {1} ({2} fsyncs {3}).',
						labelOf(reply),
						quantileWords(p99),
						count,
						span,
					),
					severity: isSlower(latency, errorMs) ? 'error' : 'warning',
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['wal-dir', 'data-dir'], reply),
				};
			}
		}
	},
});
