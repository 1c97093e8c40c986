import type { Member } from '../../../model/facts.ts';
import { isBetween, isBroken, type Link, type Links } from './find-links.ts';

/** Two members with a broken link in at least one direction. */
export interface BrokenPair {
	readonly members: readonly [Member, Member];
	/** Both directions. */
	readonly links: readonly Link[];
	/** `cut`: nothing is known to arrive. `one-way`: all messages of one member arrive, and none of the other. */
	readonly kind: 'cut' | 'one-way' | 'failing';
}

/** In the order of the names. */
export function findBrokenPairs({ running, links: all }: Links): BrokenPair[] {
	const sorted = running.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
	return sorted.flatMap((a, index) =>
		sorted.slice(index + 1).flatMap((b): BrokenPair[] => {
			const links = all.filter(link => isBetween(link, a.id, b.id));
			const has = (state: Link['state']) => links.some(link => link.state === state);
			const kind = has('failing') ? 'failing' : has('heard') ? 'one-way' : 'cut';
			return links.some(isBroken) ? [{ members: [a, b], links, kind }] : [];
		}),
	);
}

export function listEnds(pairs: readonly BrokenPair[]): Member[] {
	return [...new Set(pairs.flatMap(({ members }) => members))];
}

/** The two sides, the smaller one first, if the pairs are exactly those of a member of each side. */
export function findSides(pairs: readonly BrokenPair[]): readonly [Member[], Member[]] | undefined {
	const ends = listEnds(pairs);
	const arePaired = (a: Member | undefined, b: Member) =>
		a !== b && pairs.some(({ members }) => members.includes(b) && members.some(each => each === a));
	const right = ends.filter(member => arePaired(ends[0], member));
	const left = ends.filter(member => !right.includes(member));
	const isComplete = pairs.length === left.length * right.length && left.every(a => right.every(b => arePaired(a, b)));
	return isComplete ? (right.length < left.length ? [right, left] : [left, right]) : undefined;
}

/** Those to which large requests are lost. If that is all members, the fault can be near the machine that tested it. */
export function findLosingLarge(pairs: readonly BrokenPair[], { running, links }: Links): Member[] {
	const open = pairs.filter(pair => pair.links.every(({ smallRequests }) => smallRequests !== 'fails'));
	const losing = open.flatMap(pair => pair.links).filter(({ losesLargeRequests }) => losesLargeRequests);
	const isTelling = links.some(({ losesLargeRequests }) => !losesLargeRequests);
	return isTelling ? running.filter(({ id }) => losing.some(({ to }) => to === id)) : [];
}
