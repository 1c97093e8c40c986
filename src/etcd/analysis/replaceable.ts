import type { Facts, Member } from '../../model/facts.ts';
import { quorumOf } from '../../model/members.ts';
import { currentMembers } from './cluster.ts';
import { votersOf } from './quorum.ts';

/** The member with this name, if the other voters have quorum without it. Only then can they give it new data. */
export function findReplaceable(
	name: string | undefined,
	facts: Pick<Facts, 'statuses' | 'memberLists'>,
): Member | undefined {
	const listed = currentMembers(facts).find(member => member.name === name);
	const voters = votersOf(facts);
	const others = voters.filter(({ member, state }) => state === 'answered' && member.id !== listed?.id);
	return others.length >= quorumOf(voters.length) ? listed : undefined;
}
