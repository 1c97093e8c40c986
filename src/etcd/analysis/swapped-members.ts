import { hostOf } from '../../base/hosts.ts';
import type { Facts, From, Member } from '../../model/facts.ts';
import { answersOf, failedReplies } from '../../model/reply.ts';
import { currentMembers, ofCluster } from './cluster.ts';

/** Two members, each on the host of the other one's peer URL. */
export interface Swap {
	readonly moved: Member;
	/** Where `moved` responds. */
	readonly movedAt: From;
	readonly other: Member;
	/** The endpoint on the former host of `moved`. */
	readonly otherAt: From;
	/** False if the process there has not joined, and so does not report its ID. */
	readonly isProved: boolean;
}

/** A data directory contains the ID of its member, and the member list keeps the peer URL of that ID. Each pair once. */
export function swappedMembers(
	facts: Pick<Facts, 'statuses' | 'memberLists'> & Partial<Pick<Facts, 'peerConnections'>>,
): Swap[] {
	const members = currentMembers(facts);
	const replies = ofCluster(facts.statuses, facts.statuses);
	const ownerOf = ({ endpoint }: From): Member | undefined => {
		const owners = members.filter(({ peerUrls }) => peerUrls.some(url => hostOf(url) === hostOf(endpoint)));
		return owners.length === 1 ? owners[0] : undefined;
	};
	const repliesOf = ({ id }: Member): From[] => answersOf(replies).filter(({ answer }) => answer.memberId === id);
	/** The peer port serves the ID of its cluster before the client port responds. */
	const waitingAt = (member: Member, clusterId: string): From | undefined =>
		answersOf(facts.peerConnections ?? []).some(
			({ memberId, answer }) => memberId === member.id && answer.clusterId === clusterId,
		)
			? failedReplies(replies).find(reply => reply.silence.stage === 'deadline' && ownerOf(reply) === member)
			: undefined;

	return members.flatMap((moved): Swap[] => {
		const movedAt = answersOf(replies).find(({ answer }) => answer.memberId === moved.id);
		const other = movedAt && ownerOf(movedAt);
		if (!movedAt || !other || repliesOf(moved).some(reply => ownerOf(reply) === moved)) {
			return [];
		}
		const [first] = repliesOf(other);
		const otherAt = first ?? waitingAt(moved, movedAt.answer.clusterId);
		const isProved = first !== undefined;
		const isRepeated = isProved && other.id < moved.id;
		return otherAt && ownerOf(otherAt) === moved && !isRepeated ? [{ moved, movedAt, other, otherAt, isProved }] : [];
	});
}
