import type { Facts } from '../../../model/facts.ts';
import { answersOf, isOmitted } from '../../../model/reply.ts';
import { addSighting, classifyContact } from './sightings.ts';

/** Older changes say nothing about a crash loop. */
const keptMs = 600_000;

/** How the members have responded, after a poll with these statuses. The same list if nothing has changed. */
export function addPollToPresence(
	earlier: Facts['presence'],
	statuses: Facts['statuses'],
	at: number,
): Facts['presence'] {
	const replies = statuses.map(status => {
		const { endpoint } = status;
		const before = answersOf(earlier).find(each => each.endpoint === endpoint);
		const known = before?.answer.sightings ?? [];
		const all = isOmitted(status) ? known : addSighting(known, { at, contact: classifyContact(status) });
		const sightings = all.filter((_, index) => at - (all[index + 1]?.at ?? at) < keptMs);
		return before && all === known && sightings.length === all.length ? before : { endpoint, answer: { sightings } };
	});
	return replies.length === earlier.length && replies.every((each, index) => each === earlier[index])
		? earlier
		: replies;
}
