import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';
import type { Outcome } from '../../model/finding.ts';
import { labelOf, subjectOf } from '../../model/reply.ts';
import { etcdFlagAnchor } from './anchors.ts';
import { watched } from './counters.ts';
import {
	failureMessage,
	failuresOf,
	handledRequests,
	severityOf,
	type Failure,
	type FailureLimits,
} from './failed-requests.ts';
import { meaningOf } from './failure-meanings.ts';

/** One problem for each member, method and code that `isMeant` selects. */
export function* judgeFailures(
	facts: Pick<Facts, 'metrics'> & Partial<Facts>,
	limits: FailureLimits,
	isMeant: (failure: Failure) => boolean,
): Generator<Outcome<Pick<Failure, 'method' | 'code'>>> {
	const watches = yield* watched(facts.metrics);
	for (const { reply, second } of watches) {
		if (!second.some(({ name }) => name === handledRequests)) {
			yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), handledRequests) };
		}
	}
	for (const failure of failuresOf(watches).filter(isMeant)) {
		const severity = severityOf(failure, limits);
		if (severity) {
			const { reply } = failure.watch;
			const { remedy, flags = [] } = meaningOf(failure, facts);
			const anchor = etcdFlagAnchor([...flags, 'listen-client-urls'], reply);
			const data = { method: failure.method, code: failure.code };
			yield { message: failureMessage(failure), data, severity, remedy, subject: subjectOf(reply), anchor };
		}
	}
}
