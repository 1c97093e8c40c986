import type { Facts, From, Pauses } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';

/** Twice the default heartbeat interval. A busy but sound host causes shorter ones. */
const shortestMs = 200;

export interface Paused {
	readonly count: number;
	readonly totalMs: number;
	readonly longestMs: number;
}

/** The silences that the network path from this machine cannot explain. */
export function pausesOf({ silencesMs, fastestMs, networkDelays }: Pauses): Paused {
	// Behind a proxy, the host that accepts connections is not that of the member, and each response can be late.
	const long = silencesMs.filter(ms => ms >= shortestMs + 1.5 * fastestMs);
	// A path that loses packets now and then delays two connections at once.
	const proved = long.length >= 3 * networkDelays ? long : [];
	return { count: proved.length, totalMs: proved.reduce((sum, ms) => sum + ms, 0), longestMs: Math.max(0, ...proved) };
}

/** Whether a member paused long enough to explain a late vote or a slow read. False if it was not watched. */
export function hasPaused({ endpoint }: From, { pauses = [] }: Partial<Pick<Facts, 'pauses'>>): boolean {
	return answersOf(pauses).some(reply => reply.endpoint === endpoint && pausesOf(reply.answer).totalMs >= 1000);
}

/** Whether a member responded without a delay of the network, so that the network of this machine is sound. */
export function hasCleanPath(pauses: Facts['pauses']): boolean {
	return answersOf(pauses).some(({ answer }) => answer.networkDelays === 0 && answer.fastestMs < shortestMs);
}
