import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { MetricsWindow, Reply, Sample } from '../../../model/facts.ts';
import { longRunningMethods } from '../../analysis/counters.ts';
import { isSlower, latenciesOf, quantileWords } from '../../analysis/latency.ts';
import { isAnswered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const family = 'grpc_server_handling_seconds';

/** The time that clients wait, for any reason. */
export default check({
	id: 'etcd/slow-requests',
	title: 'Requests to a member are slow',
	remedy:
		'Check the findings about disks, peers and apply latency, and look for clients that list a very large number of keys at once.',
	// Source: alert etcdGRPCRequestsSlow of etcd's mixin. Without locks and elections, which wait by design.
	severity: 'warning',
	symptomOf: ['outage', 'delay', 'waiting', 'load'],
	needs: ['metrics', 'now'],
	params: {
		warnMs: {
			default: 150,
			unit: 'milliseconds',
			description: 'p99 latency that causes a warning',
			source: 'etcd mixin alert etcdGRPCRequestsSlow, which uses 10 minutes',
		},
	},
	*run({ metrics, now }, { warnMs }) {
		const telling = metrics.filter(reply => !isAnswered(reply) || reply.answer.first.some(isOfFamily));
		if (!telling.some(isAnswered) && metrics.some(isAnswered)) {
			yield { notApplicable: t('etcd reports request latency only with --metrics=extensive.') };
			return;
		}
		const tooFew = (member: string, count: number, span: string) =>
			t('{0}: only {1} {1|request|requests} {1|was|were} answered {2}.', member, count, span);
		for (const latency of yield* latenciesOf({ metrics: telling.map(judgedOf), now }, family, tooFew)) {
			if (isSlower(latency, warnMs)) {
				const { reply, p99, count, span } = latency;
				yield {
					message: t(
						'{0}: p99 request latency is {1} ({2} {2|request|requests} {3}).',
						labelOf(reply),
						quantileWords(p99),
						count,
						span,
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['data-dir'], reply),
				};
			}
		}
	},
});

function judgedOf(reply: Reply<MetricsWindow>): Reply<MetricsWindow> {
	if (!isAnswered(reply)) {
		return reply;
	}
	const { first, second } = reply.answer;
	const answer = { ...reply.answer, first: first.filter(isJudged), ...(second && { second: second.filter(isJudged) }) };
	return { ...reply, answer };
}

function isOfFamily({ name }: Sample): boolean {
	return name.startsWith(family);
}

/** Samples of other families are kept: they contain the start time of the process. */
function isJudged(sample: Sample): boolean {
	const { grpc_type: type, grpc_service: service = '', grpc_method: method = '' } = sample.labels;
	return (
		!isOfFamily(sample) ||
		(type === 'unary' && service.startsWith('etcdserverpb.') && !longRunningMethods.includes(method))
	);
}
