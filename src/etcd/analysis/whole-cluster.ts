import type { Facts, From, Member } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { currentMembers } from './cluster.ts';
import { votersOf } from './quorum.ts';

// The endpoints and hosts of a run can be any part of a cluster. Only a member list shows what the whole is.

/** As a member, its peer port or the databases on the hosts list them. Empty if none does. */
function listVoters(facts: Partial<Facts>): readonly Member[] {
	const voters = votersOf({ statuses: [], memberLists: [], ...facts }).map(({ member }) => member);
	const [atPeerPort = []] = answersOf(facts.peerConnections ?? []).flatMap(({ answer: { members } }) =>
		members ? [members] : [],
	);
	return voters.length > 0 ? voters : atPeerPort.filter(({ isLearner }) => !isLearner);
}

export function hasOneMember({ statuses = [], memberLists = [] }: Partial<Facts>): boolean {
	return currentMembers({ statuses, memberLists }).length === 1;
}

/** False if the voters are not known. */
export function areAllVoters(some: readonly From[], facts: Partial<Facts>): boolean {
	const voters = listVoters(facts);
	const isAmong = ({ id, name }: Member): boolean =>
		some.some(({ memberId, memberName }) => (memberId === undefined ? memberName === name : memberId === id));
	return voters.length > 0 && voters.every(isAmong);
}

/** Without a member list, the endpoints are the best estimate. That is enough to rank a cause, but not for a sentence. */
export function estimateVoters(facts: Partial<Facts>): number {
	return listVoters(facts).length || (facts.statuses?.length ?? 0);
}

/** Whether this many hosts of the control plane can be all: none that was named is unread, and etcd has no more voters. */
export function canBeAllHosts(count: number, facts: Partial<Facts>): boolean {
	return (facts.hosts ?? []).every(host => 'state' in host) && count >= listVoters(facts).length;
}
