import { memoize } from '../../../base/memoize.ts';
import type { Condition, KubeObject, Listing } from '../../../model/kubernetes.ts';
import { eventsOf, type KubeEvent } from '../../events/events.ts';
import type { FleetFacts } from '../fleet.ts';
import { lastChangeOf } from '../progress.ts';
import { isError } from './reported.ts';

const byObject = memoize(({ objects }: Listing) =>
	Map.groupBy(eventsOf(objects), ({ object }) => `${object.kind}/${object.namespace}/${object.name}`),
);

/** The events of an object, which need not exist any more. */
export function eventsAbout(
	{ kubeEvents }: FleetFacts,
	kind: string,
	namespace: string | undefined,
	name: string,
): readonly KubeEvent[] {
	return (kubeEvents && byObject(kubeEvents).get(`${kind}/${namespace}/${name}`)) ?? [];
}

/** Some providers keep a condition that only waits, and put the error of each attempt into an event. */
export function repeatedErrorOf(facts: FleetFacts, object: KubeObject): Condition | undefined {
	const { kind, metadata } = object;
	const after = Math.max(Date.parse(lastChangeOf([object]) ?? '') || 0, facts.now - 600_000);
	return eventsAbout(facts, kind, metadata.namespace, metadata.name)
		.filter(({ type, count, last }) => type === 'Warning' && count >= 3 && last >= after)
		.sort((a, b) => b.last - a.last)
		.map(({ reason, message, first }): Condition => {
			const lastTransitionTime = new Date(first).toISOString();
			return { type: 'Event', status: 'False', reason, message, lastTransitionTime };
		})
		.find(isError);
}
