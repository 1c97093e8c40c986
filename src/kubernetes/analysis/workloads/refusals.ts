import { memoize } from '../../../base/memoize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { conditionOf } from '../../../model/kubernetes.ts';
import { eventsOf } from '../../events/events.ts';
import { keyOf, namedOf, topWorkload, type Lists, type Named } from '../lookup.ts';
import { hasRecovered } from '../recovery.ts';

/** A workload whose pods the API server does not accept, with its last answer. */
export interface Refusal {
	readonly workload: Named;
	readonly message: string;
}

/** One for each workload. A condition outlasts the events, but keeps the first message, so an event is preferred. */
export const refusalsOf = memoize((lists: Lists): readonly Refusal[] => {
	const found = new Map<string, Refusal>();
	for (const deployment of lists.deployments?.objects ?? []) {
		const failure = conditionOf(deployment, 'ReplicaFailure');
		if (failure?.status === 'True') {
			found.set(keyOf(deployment), { workload: namedOf(deployment), message: withoutSecretsIn(failure.message) });
		}
	}
	const events = eventsOf(lists.kubeEvents?.objects ?? []).filter(
		event => /^(?:FailedCreate|ReplicaSetCreateError)$/.test(event.reason) && !hasRecovered(event, lists),
	);
	for (const { object, message } of events.sort((a, b) => a.last - b.last)) {
		const workload = topWorkload(lists, object);
		found.set(keyOf(workload), { workload, message });
	}
	return [...found.values()];
});

/** The webhook that the API server could not call. Source: Kubernetes, admission/plugin/webhook/errors */
export function failedWebhookIn(message: string): string | undefined {
	return /failed calling webhook "([^"]{1,253})"/.exec(message)?.[1];
}
