import type { Member } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { isBetween, type Links } from './find-links.ts';

/** Members that can reach each other, directly or through other members. */
export interface Group {
	readonly members: readonly Member[];
	/** Whether one of its voters is connected to enough others to be elected. */
	readonly canElect: boolean;
}

/** The most voters whose subsets are tried. etcd recommends at most 7. */
const maxVoters = 11;

/** Raft needs both directions. A link that is not known counts as working, so that no split is claimed without proof. */
export function areConnected({ links }: Links, a: string, b: string): boolean {
	return !links.some(link => link.state === 'not-heard' && isBetween(link, a, b));
}

/** The connected groups of the members that run, the largest first. */
export function findGroups(links: Links): Group[] {
	let groups: Member[][] = [];
	for (const member of links.running) {
		const joined = groups.filter(group => group.some(({ id }) => areConnected(links, id, member.id)));
		groups = [...groups.filter(group => !joined.includes(group)), [...joined.flat(), member]];
	}
	const quorum = quorumOf(listVoters(links.members).length);
	return groups
		.toSorted((a, b) => b.length - a.length)
		.map(members => ({
			members,
			canElect: canElect(listVoters(members), quorum, (a, b) => areConnected(links, a, b)),
		}));
}

export function listVoters(members: readonly Member[]): string[] {
	return members.filter(({ isLearner }) => !isLearner).map(({ id }) => id);
}

/** Votes are not forwarded, so a majority of connected members is not enough. */
export function canElect(
	voters: readonly string[],
	quorum: number,
	isConnected: (a: string, b: string) => boolean,
): boolean {
	return voters.some(own => voters.filter(other => other === own || isConnected(own, other)).length >= quorum);
}

/** How many of the healthy voters can fail, whichever they are, so that the others can still elect a leader. */
export function countToleratedFailures(healthyIds: readonly string[], quorum: number, { links }: Links): number {
	const unheard = links.filter(({ state }) => state === 'not-heard');
	// A member can still send over the connection that its peer has opened.
	const isConnected = (a: string, b: string) => unheard.filter(link => isBetween(link, a, b)).length < 2;
	const spare = Math.max(0, healthyIds.length - quorum);
	if (unheard.length === 0 || healthyIds.length > maxVoters) {
		return spare;
	}
	const subsets = healthyIds.reduce<string[][]>((all, id) => [...all, ...all.map(some => [...some, id])], [[]]);
	const largestFailing = Math.max(...subsets.map(left => (canElect(left, quorum, isConnected) ? 0 : left.length)));
	return Math.max(0, Math.min(spare, healthyIds.length - largestFailing - 1));
}
