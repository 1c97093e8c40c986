import { atOnce } from '../../base/at-once.ts';
import { workloadOf } from '../analysis/workloads/workloads.ts';
import { type EventCategory, meaningOfReason } from './reasons.ts';
import { templateOf } from './template.ts';
import { severities, type Severity } from '../../model/finding.ts';
import type { KubeEvent } from './events.ts';
import { type ByUid, topOwnerOf } from '../analysis/owners.ts';
import { nodeNameOf } from '../analysis/pods.ts';
import { objectLabel, type ObjectReference, referenceOf } from '../../model/kubernetes.ts';

export const eventGroupings = ['owner', 'object', 'pattern', 'node', 'source'] as const;
export type EventGrouping = (typeof eventGroupings)[number];

/** Similar events, shown as one row. */
export interface EventGroup {
	readonly key: string;
	/** The common object: top-level owner, object, or node; undefined if there is none. */
	readonly object?: ObjectReference;
	/** The affected objects, without duplicates. */
	readonly objects: readonly ObjectReference[];
	readonly namespace?: string;
	readonly reason: string;
	readonly template: string;
	/** The newest message, unchanged. */
	readonly message: string;
	readonly source: string;
	readonly category: EventCategory;
	readonly severity: Severity;
	readonly count: number;
	/** Whether the emitter combined or dropped events, so that the count is a lower bound. */
	readonly isLowerBound: boolean;
	/** Milliseconds since 1970. */
	readonly first: number;
	readonly last: number;
	readonly nodes: readonly string[];
}

/** Owners and nodes of the objects that events refer to. */
export interface EventSurroundings {
	readonly objects: ByUid;
}

/** Groups events into rows, sorted by severity and time. */
export function groupEvents(
	events: readonly KubeEvent[],
	around: EventSurroundings,
	by: EventGrouping = 'owner',
): EventGroup[] {
	return atOnce(groupingEvents(events, around, by));
}

/** The same as a generator, so that the caller can yield to the event loop. */
export function* groupingEvents(
	events: readonly KubeEvent[],
	around: EventSurroundings,
	by: EventGrouping = 'owner',
): Generator<void, EventGroup[]> {
	const placed: Placed[] = [];
	for (const event of events) {
		placed.push(placeOf(event, around));
		yield;
	}
	return [...Map.groupBy(placed, each => keyOf(each, by))]
		.map(([key, members]) => groupOf(key, members, by))
		.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity) || b.last - a.last);
}

interface Placed {
	readonly event: KubeEvent;
	readonly owner: ObjectReference;
	readonly node?: string;
	readonly template: string;
}

function placeOf(event: KubeEvent, { objects }: EventSurroundings): Placed {
	const object = objects.get(event.object.uid ?? '');
	const isNode = event.object.kind === 'Node';
	const node = isNode ? event.object.name : ((object && nodeNameOf(object)) ?? event.node);
	const top = object && topOwnerOf(object, objects);
	// Without its owner, a pod still shows the name of its workload.
	const owner = top ? (top.kind === 'Pod' ? workloadOf(top) : referenceOf(top)) : referenceWithoutUid(event.object);
	return { event, owner, template: templateOf(event.message, event.object.name), ...(node !== undefined && { node }) };
}

function keyOf({ event, owner, node, template }: Placed, by: EventGrouping): string {
	const { object, reason, source } = event;
	switch (by) {
		case 'owner':
			return [objectLabel(owner), reason, template].join('|');
		case 'object':
			return [object.uid ?? objectLabel(object), reason, template].join('|');
		case 'pattern':
			return [reason, object.kind, object.namespace ?? ''].join('|');
		case 'node':
			return [node ?? '', reason].join('|');
		case 'source':
			return [source, reason].join('|');
	}
}

function groupOf(key: string, members: readonly Placed[], by: EventGrouping): EventGroup {
	const newest = members.reduce((a, b) => (b.event.last > a.event.last ? b : a));
	const { event, owner, node, template } = newest;
	const object =
		by === 'owner'
			? owner
			: by === 'object'
				? referenceWithoutUid(event.object)
				: by === 'node' && node !== undefined
					? nodeReference(node)
					: undefined;
	const namespaces = new Set(members.map(each => each.event.object.namespace));
	const [namespace] = namespaces;
	const { category, severity } = meaningOfReason(event.reason, event.type);
	const first = Math.min(...members.map(each => each.event.first));
	return {
		key,
		...(object && { object }),
		objects: [
			...new Map(
				members.map(each => [objectLabel(each.event.object), referenceWithoutUid(each.event.object)]),
			).values(),
		],
		...(namespaces.size === 1 && namespace !== undefined && { namespace }),
		reason: event.reason,
		template,
		message: event.message,
		source: event.source,
		category,
		severity: event.reason === 'FailedScheduling' && event.last - first < patienceMs ? 'warning' : severity,
		count: members.reduce((sum, each) => sum + each.event.count, 0),
		isLowerBound: members.some(each => each.event.isLossy),
		first,
		last: event.last,
		nodes: [...new Set(members.map(each => each.node).filter(each => each !== undefined))],
	};
}

/** Time for an autoscaler to add a node for a pending pod. */
const patienceMs = 5 * 60_000;

function nodeReference(name: string): ObjectReference {
	return { apiVersion: 'v1', kind: 'Node', name };
}

function referenceWithoutUid({ apiVersion, kind, namespace, name }: ObjectReference): ObjectReference {
	return { apiVersion, kind, ...(namespace !== undefined && { namespace }), name };
}
