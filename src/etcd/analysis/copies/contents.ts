import type { Facts } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { newestOf, sampleValue } from '../counters.ts';

export type ContentFacts = Pick<Facts, 'statuses'> & Partial<Pick<Facts, 'metrics'>>;

export interface Contents {
	readonly revision: number;
	readonly keys: number | undefined;
}

interface AtEndpoint {
	readonly endpoint: string;
}

/** How much data the member at this endpoint has; undefined if it did not respond. */
export function contentsAt(endpoint: string, { statuses, metrics = [] }: ContentFacts): Contents | undefined {
	const status = answersOf(statuses).find(reply => reply.endpoint === endpoint);
	const page = answersOf(metrics).find(reply => reply.endpoint === endpoint);
	const keys = page && sampleValue(newestOf(page), 'etcd_debugging_mvcc_keys_total');
	return status && { revision: status.answer.revision, keys };
}

/** Some writes pass between the responses of two members. */
export function isMore(mine = 0, theirs = Infinity, factor = 1.1): boolean {
	return mine > factor * theirs + (theirs === 0 ? 0 : 10);
}

/** Whether a member has more keys than each of the others; if they were not counted, a higher revision. */
export function hasMoreThan(member: AtEndpoint, others: readonly AtEndpoint[], facts: ContentFacts): boolean {
	const own = contentsAt(member.endpoint, facts);
	const theirs = others.flatMap(({ endpoint }) => contentsAt(endpoint, facts) ?? []);
	const isLess = ({ keys, revision }: Contents): boolean =>
		own?.keys === undefined || keys === undefined ? isMore(own?.revision, revision) : isMore(own.keys, keys);
	return theirs.length > 0 && theirs.every(isLess);
}
