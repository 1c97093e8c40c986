import { atOnce } from '../../base/at-once.ts';
import { fieldOf, numberOf, textOf, type KubeObject, type ObjectReference } from '../../model/kubernetes.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import type { KubeEvent } from './event-shape.ts';

export type { KubeEvent } from './event-shape.ts';

const combined = '(combined from similar events): ';

/** Cache: a dozen checks read lists of tens of thousands of events. */
const lists = new WeakMap<readonly KubeObject[], readonly KubeEvent[]>();
/** Cache for watched lists, which are read again after each change. */
const known = new WeakMap<KubeObject, KubeEvent>();

export function eventsOf(objects: readonly KubeObject[]): readonly KubeEvent[] {
	return atOnce(readingEvents(objects));
}

/** The same as a generator, so that the caller can yield to the event loop. */
export function* readingEvents(objects: readonly KubeObject[]): Generator<void, readonly KubeEvent[]> {
	const read = lists.get(objects);
	if (read) {
		return read;
	}
	const events: KubeEvent[] = [];
	for (const object of objects) {
		const event = known.get(object) ?? eventOf(object);
		known.set(object, event);
		events.push(event);
		yield;
	}
	lists.set(objects, events);
	return events;
}

/** Supports both formats: `involvedObject` and `count`, or `regarding`, `note`, and `series`. */
export function eventOf(object: KubeObject): KubeEvent {
	// Messages can contain secrets, such as passwords in URLs.
	const message = withoutSecretsIn(textOf(object, 'message') ?? textOf(object, 'note') ?? '');
	const isLossy = message.startsWith(combined);
	const related = targetOf(object, 'related');
	const node = textOf(object, 'source', 'host') ?? textOf(object, 'deprecatedSource', 'host');
	return {
		uid: object.metadata.uid,
		object: targetOf(object, 'involvedObject') ??
			targetOf(object, 'regarding') ?? { apiVersion: '', kind: '', name: '' },
		...(related && { related }),
		reason: textOf(object, 'reason') ?? '',
		type: textOf(object, 'type') ?? '',
		message: isLossy ? message.slice(combined.length) : message,
		source:
			textOf(object, 'source', 'component') ??
			textOf(object, 'reportingComponent') ??
			textOf(object, 'reportingController') ??
			'',
		...(node && { node }),
		...spanOf(object),
		count: numberOf(object, 'series', 'count') ?? numberOf(object, 'count') ?? numberOf(object, 'deprecatedCount') ?? 1,
		isLossy,
	};
}

/** Any of the timestamps can be missing or null; uses the latest one as the end. */
function spanOf(object: KubeObject): { readonly first: number; readonly last: number } {
	const created = object.metadata.creationTimestamp;
	const times = (...each: readonly (string | undefined)[]) =>
		each.map(time => Date.parse(time ?? '')).filter(time => !Number.isNaN(time));
	const eventTime = textOf(object, 'eventTime');
	const firsts = times(
		textOf(object, 'firstTimestamp'),
		textOf(object, 'deprecatedFirstTimestamp'),
		eventTime,
		created,
	);
	const lasts = times(
		textOf(object, 'series', 'lastObservedTime'),
		textOf(object, 'lastTimestamp'),
		textOf(object, 'deprecatedLastTimestamp'),
		eventTime,
		created,
	);
	const first = firsts[0] ?? 0;
	return { first, last: Math.max(first, ...lasts) };
}

function targetOf(event: KubeObject, field: string): (ObjectReference & { readonly uid?: string }) | undefined {
	const target = fieldOf(event, field);
	const [kind, name] = [textOf(target, 'kind'), textOf(target, 'name')];
	if (kind === undefined || name === undefined) {
		return undefined;
	}
	const [namespace, uid] = [textOf(target, 'namespace'), textOf(target, 'uid')];
	return {
		apiVersion: textOf(target, 'apiVersion') ?? '',
		kind,
		...(namespace !== undefined && namespace !== '' && { namespace }),
		name,
		...(uid !== undefined && uid !== '' && { uid }),
	};
}

/** Events that are recent enough to describe the current state. */
export function recentEvents(objects: readonly KubeObject[], now: number, spanMs: number): KubeEvent[] {
	return eventsOf(objects).filter(({ last }) => now - last <= spanMs);
}
