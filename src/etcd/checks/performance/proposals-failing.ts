import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { sinceStartWords, toldTwice, uptimeMs, sampleValue, watchOf, windowWords } from '../../analysis/counters.ts';
import type { Facts, MetricsWindow } from '../../../model/facts.ts';
import type { Outcome } from '../../../model/finding.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const name = 'etcd_server_proposals_failed_total';

/** A failed proposal is a write that was not committed: the leader was lost, or the majority did not respond in time. */
export default check({
	id: 'etcd/proposals-failing',
	title: 'Raft proposals are failing',
	remedy:
		'Check whether the leader was lost, and whether members are slow or disconnected. See also the findings about leader, disks and peers.',
	// Source: alert etcdHighNumberOfFailedProposals of etcd's mixin.
	severity: 'warning',
	symptomOf: ['outage', 'waiting'],
	needs: ['metrics', 'now'],
	params: {
		perSecond: {
			default: 5,
			unit: 'count',
			description: 'Failed proposals per second that cause a warning',
			source: 'etcd mixin alert etcdHighNumberOfFailedProposals, which uses 15 minutes',
		},
	},
	*run({ metrics, now }, { perSecond }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const seen = yield* failuresOf(reply, now);
			if (seen && seen.failed / seen.seconds > perSecond) {
				yield {
					message: t('{0}: {1} {1|proposal|proposals} failed {2}.', labelOf(reply), seen.failed, seen.span),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['election-timeout', 'heartbeat-interval', 'data-dir'], reply),
				};
			}
		}
	},
});

interface Seen {
	readonly failed: number;
	readonly seconds: number;
	readonly span: string;
}

function* failuresOf(reply: Answered<MetricsWindow>, now: Facts['now']): Generator<Outcome, Seen | undefined> {
	const { first, second, windowMs } = reply.answer;
	const watch = watchOf(reply);
	if (watch) {
		const values = yield* toldTwice(watch, name);
		return values && { failed: values[1] - values[0], seconds: watch.seconds, span: windowWords(windowMs) };
	}
	const [failed, uptime] = [sampleValue(first, name), uptimeMs(first, now)];
	if (second || failed === undefined || uptime === undefined) {
		yield { unknown: t('The number of failed proposals on {0} is not known.', labelOf(reply)) };
		return undefined;
	}
	// Uses at least 15 minutes: after a restart, a few initial failures would give a high rate.
	return { failed, seconds: Math.max(uptime / 1000, 900), span: sinceStartWords(first, now) };
}
