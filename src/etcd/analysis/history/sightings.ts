import type { Contact, Reply, Sample, Sighting } from '../../../model/facts.ts';
import { isAnswered } from '../../../model/reply.ts';
import { sampleValue } from '../counters.ts';
import { isPortClosed } from '../quorum.ts';

/** Older ones are dropped. */
const maxSightings = 100;

/** A process that started this long before its port was closed has run throughout. Covers imprecise clocks. */
const startMarginMs = 10_000;

export function classifyContact(reply: Reply<unknown>): Contact {
	if (isAnswered(reply)) {
		return 'responds';
	}
	switch (reply.silence.stage) {
		case 'dns':
		case 'tcp':
			return isPortClosed(reply) ? 'closed' : 'unreachable';
		case 'deadline':
			return 'silent';
		case 'tls':
		case 'protocol':
			return 'rejects';
		case 'authentication':
		case 'permission':
		case 'etcd':
			return 'responds';
	}
}

/** In milliseconds since 1970, by the clock of its host. */
export function readStartTime(samples: readonly Sample[]): number | undefined {
	const seconds = sampleValue(samples, 'process_start_time_seconds');
	return seconds === undefined ? undefined : Math.round(seconds * 1000);
}

/** The same list if the sighting shows nothing new. */
export function addSighting(sightings: readonly Sighting[], next: Sighting): readonly Sighting[] {
	const last = sightings.at(-1);
	const isKnown = last?.contact === next.contact && (next.startedAt ?? last.startedAt) === last.startedAt;
	return isKnown ? sightings : [...sightings, next].slice(-maxSightings);
}

export interface End {
	readonly at: number;
	/** Missing if the start of this life is not known. */
	readonly lifeMs: number | undefined;
}

/**
 * The ends of the process: its port closed, or another process responded. A firewall can also close the port, which shows
 * when the same process responds again. `offsetMs` is the clock of its host minus that of this machine.
 */
export function findEnds(sightings: readonly Sighting[], offsetMs: number): End[] {
	const proved: End[] = [];
	let supposed: End[] = [];
	let known: number | undefined;
	let lifeStart: number | undefined;
	const endAt = (at: number): End => ({
		at,
		lifeMs: lifeStart === undefined ? undefined : Math.max(0, at - lifeStart),
	});
	for (const [index, { at, contact, startedAt }] of sightings.entries()) {
		if (contact === 'closed') {
			supposed.push(endAt(at));
			lifeStart = undefined;
		} else if (startedAt !== undefined) {
			const start = startedAt - offsetMs;
			if (known === undefined) {
				proved.push(...supposed.filter(end => end.at < start + startMarginMs));
			} else if (known !== startedAt) {
				proved.push(...(supposed.length > 0 ? supposed : [endAt(Math.min(at, start))]));
			}
			[supposed, known, lifeStart] = [[], startedAt, start];
		} else if (sightings[index - 1]?.contact === 'closed' && contact !== 'unreachable') {
			lifeStart = at;
		}
	}
	return [...proved, ...supposed];
}

/** The times at which it stopped responding, or was first seen not to. An endpoint that only ever rejects has none. */
export function findOutages(sightings: readonly Sighting[]): number[] {
	const telling = sightings.filter(({ contact }) => contact !== 'rejects');
	const isUp = (index: number) => (telling[index]?.contact ?? 'responds') === 'responds';
	return telling.filter((_, index) => !isUp(index) && isUp(index - 1)).map(({ at }) => at);
}
