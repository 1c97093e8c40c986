import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increaseOf, sinceStartWords, sampleValue, watchOf, windowWords } from '../../analysis/counters.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import { histogramsOf } from '../../analysis/histogram.ts';
import { fewestSamples, isSlower, latenciesOf, quantileWords, type Latency } from '../../analysis/latency.ts';
import type { Outcome } from '../../../model/finding.ts';
import { answersOf, isAnswered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const family = 'etcd_server_apply_duration_seconds';

/** Committed entries are applied one after another: one slow request delays all that follow, including reads. */
export default check({
	id: 'etcd/slow-apply',
	title: 'Member is slow to apply requests',
	remedy: 'Check for very large requests, a slow disk and CPU starvation.',
	// Source: the default of etcd's --warning-apply-duration.
	severity: 'warning',
	symptomOf: ['delay', 'load'],
	needs: ['metrics', 'now'],
	params: {
		warnMs: {
			default: 100,
			unit: 'milliseconds',
			description: 'p99 latency that causes a warning. etcd 3.4 reports only how many requests took over 100 ms.',
			source: 'etcd default of --warning-apply-duration',
		},
	},
	*run({ metrics, now }, { warnMs }) {
		const counting = answersOf(metrics).filter(isOnlyCounting);
		const others = metrics.filter(reply => !isAnswered(reply) || !isOnlyCounting(reply));
		for (const reply of counting) {
			yield* judgeCounts(reply, now);
		}
		if (others.length === 0 && counting.length > 0) {
			return;
		}
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} {1|request|requests} {1|was|were} applied {2}.', member, count, span);
		for (const latency of yield* latenciesOf({ metrics: others, now }, family, tooFew)) {
			if (isSlower(latency, warnMs)) {
				yield problemOf(latency.reply, wordsOf(latency));
			}
		}
	},
});

/** etcd 3.4 has no histogram for this, only a counter of slow requests. */
function isOnlyCounting({ answer }: Answered<MetricsWindow>): boolean {
	return (
		histogramsOf(answer.second ?? answer.first, family).length === 0 &&
		sampleValue(answer.first, 'etcd_server_slow_apply_total') !== undefined
	);
}

/** A 99th percentile above the limit means that more than 1 % of requests are slow. */
function* judgeCounts(reply: Answered<MetricsWindow>, now: number): Generator<Outcome> {
	const { first, second, windowMs } = reply.answer;
	const watch = second ? watchOf(reply) : { first: [], second: first };
	if (!watch) {
		yield { unknown: t('{0} restarted between the two metrics samples.', labelOf(reply)) };
		return;
	}
	const span = second ? windowWords(windowMs) : sinceStartWords(first, now);
	const applied = increaseOf(watch, 'etcd_server_proposals_applied_total');
	const slow = increaseOf(watch, 'etcd_server_slow_apply_total');
	if (applied < fewestSamples) {
		yield { unknown: t('{0}: only {1} {1|request|requests} {1|was|were} applied {2}.', labelOf(reply), applied, span) };
	} else if (slow >= 3 && slow > applied / 100) {
		yield problemOf(
			reply,
			t('{0}: {1} of {2} {2|request|requests} took over 100 ms to apply {3}.', labelOf(reply), slow, applied, span),
		);
	}
}

function wordsOf({ reply, p99, count, span }: Latency): string {
	return t(
		'{0}: p99 apply latency is {1} ({2} {2|request|requests} {3}).',
		labelOf(reply),
		quantileWords(p99),
		count,
		span,
	);
}

function problemOf(reply: Answered<MetricsWindow>, message: string): Outcome {
	return { message, subject: subjectOf(reply), anchor: etcdFlagAnchor(['data-dir'], reply) };
}
