import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { check } from '../../engine/check.ts';
import {
	increasesOf,
	serverErrorCodes,
	totalOf,
	sampleValue,
	watched,
	windowWords,
	type Watch,
} from '../analysis/counters.ts';
import type { Sample } from '../../model/facts.ts';
import { labelOf, subjectOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

const fewestCalls = 20;
/** So that one failure in 20 requests is not reported as a rate. */
const fewestFailures = 3;

/** Clients retry failed requests, so a cluster can seem healthy although requests are failing. */
export default check({
	id: 'etcd/requests-failing',
	title: 'Requests to a member are failing',
	remedy:
		'Check the gRPC code: Unavailable means a lost leader, DeadlineExceeded a slow disk or network, ResourceExhausted a full quota or overload.',
	// Streams are ignored: etcd also counts a watch that its client ends as a failure.
	severity: 'warning',
	needs: ['metrics'],
	params: {
		warnPercent: {
			default: 1,
			unit: 'percent',
			description: 'Share of failed requests in the window that causes a warning',
			source: 'etcd mixin alert etcdHighNumberOfFailedGRPCRequests, which uses 10 minutes',
		},
		errorPercent: {
			default: 5,
			unit: 'percent',
			description: 'Share of failed requests in the window that causes an error',
			source: 'etcd mixin alert etcdHighNumberOfFailedGRPCRequests, which uses 5 minutes',
		},
	},
	*run({ metrics }, { warnPercent, errorPercent }) {
		for (const watch of yield* watched(metrics)) {
			if (!watch.second.some(({ name }) => name === family)) {
				yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(watch.reply), family) };
				continue;
			}
			const handled = increasesOf(watch, family).filter(({ labels }) => labels['grpc_type'] === 'unary');
			const failed = handled.filter(({ labels }) => serverErrorCodes.includes(labels['grpc_code'] ?? ''));
			const [count, bad] = [totalOf(handled), totalOf(failed)];
			if (bad === 0) {
				continue;
			}
			if (isExcused(watch)) {
				yield {
					notApplicable: t('{0} is a learner or has no leader, so it must reject requests.', labelOf(watch.reply)),
				};
			} else if (count < fewestCalls) {
				yield { unknown: t('{0} handled only {1} requests in the window.', labelOf(watch.reply), count) };
			} else if (bad >= fewestFailures && (bad / count) * 100 > warnPercent) {
				yield {
					message: t(
						'{0}: {1} of {2} requests failed {3} ({4}).',
						labelOf(watch.reply),
						bad,
						count,
						windowWords(watch.seconds * 1000),
						codesOf(failed),
					),
					severity: (bad / count) * 100 > errorPercent ? 'error' : 'warning',
					subject: subjectOf(watch.reply),
					anchor: etcdFlagAnchor(['data-dir'], watch.reply),
				};
			}
		}
	},
});

const family = 'grpc_server_handled_total';

/** A learner must reject most requests, and so must a member without a leader, which another check reports. */
function isExcused({ first, second }: Watch): boolean {
	return [first, second].some(
		samples =>
			sampleValue(samples, 'etcd_server_is_learner') === 1 || sampleValue(samples, 'etcd_server_has_leader') === 0,
	);
}

/** `Range Unavailable 12`; the three most frequent. */
function codesOf(failed: readonly Sample[]): string {
	return [...failed]
		.sort((a, b) => b.value - a.value)
		.slice(0, 3)
		.map(({ labels, value }) => `${labels['grpc_method']} ${labels['grpc_code']} ${value}`)
		.join(', ');
}
