import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import {
	backendCommit,
	isSlower,
	latenciesOf,
	quantileWords,
	rateLatency,
	verySlowMs,
} from '../../analysis/latency.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** A commit of the database to disk blocks reads and writes. */
export default check({
	id: 'etcd/slow-backend-commit',
	title: 'Backend commits are slow',
	remedy:
		'Move other workloads off the disk of etcd, or move etcd with its data directory to a dedicated, fast local disk (SSD or NVMe). Stop one member at a time, and only while the cluster tolerates a failure.',
	// Source: etcd's FAQ and mixin.
	severity: 'warning',
	symptomOf: ['slowDisk'],
	needs: ['metrics', 'now'],
	params: {
		warnMs: {
			default: 25,
			unit: 'milliseconds',
			description: 'p99 latency that causes a warning',
			source: 'etcd FAQ: p99 should be below 25 ms',
		},
		errorMs: {
			default: 500,
			unit: 'milliseconds',
			description: 'p99 latency in the window that causes an error',
			source: 'Twice the 250 ms of the etcd mixin alert etcdHighCommitDurations; the OpenShift alert uses 500 ms',
		},
	},
	*run(facts, { warnMs, errorMs }) {
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} backend commits {2}.', member, count, span);
		for (const latency of yield* latenciesOf(facts, backendCommit, tooFew)) {
			if (isSlower(latency, warnMs)) {
				const { reply, p99, count, meanMs, span } = latency;
				yield {
					message:
						meanMs >= verySlowMs
							? t(
									'{0}: mean backend commit latency is {1} ({2} {2|commit|commits} {3}).',
									labelOf(reply),
									formatDuration(meanMs),
									count,
									span,
								)
							: t(
									'{0}: p99 backend commit latency is {1} ({2} {2|commit|commits} {3}).',
									labelOf(reply),
									quantileWords(p99),
									count,
									span,
								),
					severity: rateLatency(latency, errorMs),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});
