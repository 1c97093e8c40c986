import { parseStored, withRenamed, withVersion, type StoredFormat, type Unreadable } from '../../base/stored-format.ts';
import { keptEventShape, type KeptEvent, type KubeEvent } from './event-shape.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { wholeMessage } from '../../base/whole-message.ts';

export type { KeptEvent } from './event-shape.ts';

export interface HistoryLimits {
	readonly maxAgeMs: number;
	readonly maxEvents: number;
}

/** One week; the number of events limits memory. */
export const historyLimits: HistoryLimits = { maxAgeMs: 7 * 86_400_000, maxEvents: 10_000 };

/** Merges stored and current events. A current event replaces its stored version and adds the increase of its count. */
export function mergeHistory(kept: readonly KeptEvent[], current: readonly KubeEvent[]): KeptEvent[] {
	const all = new Map(kept.map(event => [event.uid, event]));
	for (const event of current) {
		const former = all.get(event.uid);
		all.set(event.uid, former ? continued(former, event) : { ...event, reported: event.count });
	}
	return [...all.values()];
}

/** Drops events that are too old, then the oldest ones above the limit. */
export function withinLimits(
	kept: readonly KeptEvent[],
	now: number,
	{ maxAgeMs, maxEvents }: HistoryLimits = historyLimits,
): KeptEvent[] {
	return kept
		.filter(({ last }) => now - last <= maxAgeMs)
		.sort((a, b) => a.last - b.last)
		.slice(-maxEvents);
}

function continued(former: KeptEvent, event: KubeEvent): KeptEvent {
	// A lower count means that counting restarted.
	const grown = event.count >= former.reported ? event.count - former.reported : event.count;
	return {
		...former,
		...event,
		count: former.count + grown,
		reported: event.count,
		first: Math.min(former.first, event.first),
		last: Math.max(former.last, event.last),
		isLossy: former.isLossy || event.isLossy,
	};
}

export function lineOfEvent(event: KeptEvent): string {
	return `${JSON.stringify(withVersion(eventFormat, { ...event, message: wholeMessage(event.message) }))}\n`;
}

export interface UnreadableLine extends Unreadable {
	/** From 1. */
	readonly line: number;
}

export interface ReadHistory {
	readonly events: readonly KeptEvent[];
	readonly unreadable: readonly UnreadableLine[];
}

export function* historyOfLines(source: string): Generator<void, ReadHistory> {
	const events: KeptEvent[] = [];
	const unreadable: UnreadableLine[] = [];
	for (const [index, line] of source.split('\n').entries()) {
		if (line.trim() === '') {
			continue;
		}
		const read = parseStored(eventFormat, line);
		if ('value' in read) {
			// An older version removed less.
			events.push({ ...read.value, message: withoutSecretsIn(read.value.message) });
		} else {
			unreadable.push({ ...read, line: index + 1 });
		}
		yield;
	}
	return { events, unreadable };
}

export const eventFormat: StoredFormat<KeptEvent> = {
	version: 1,
	schema: keptEventShape,
	upgrade: fields => withRenamed(fields, 'told', 'reported'),
};
