import { memoize } from '../../base/memoize.ts';
import { eventsOf } from '../events/events.ts';
import { listOfKind, type Lists } from './lookup.ts';
import { failedWebhookIn, refusalsOf } from './workloads/refusals.ts';

/** Quorum default: a controller that still fails repeats its event within this time. */
const recentMs = 5 * 60_000;

/** The Service itself shows whether these errors go on. */
const ofService = /no endpoints available for service|service "[^"]*" not found|no service port/;

/** The last error of each webhook that the API server could not call, for objects that still wait for it. */
export const failedCallsOf = memoize((facts: Lists & { readonly now: number }): ReadonlyMap<string, string> => {
	// Controllers of other kinds, whose state is not read.
	const others = eventsOf(facts.kubeEvents?.objects ?? []).filter(
		({ object, last, count, message }) =>
			count > 1 &&
			facts.now - last < recentMs &&
			object.kind !== 'ReplicaSet' &&
			!listOfKind(facts, object.kind) &&
			failedWebhookIn(message),
	);
	const found = new Map<string, string>();
	for (const { message } of [...others, ...refusalsOf(facts)]) {
		const name = failedWebhookIn(message);
		if (name !== undefined && !ofService.test(message)) {
			found.set(name, message.slice(message.indexOf('failed calling webhook')));
		}
	}
	return found;
});
