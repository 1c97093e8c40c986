import type { Step } from '../../model/action.ts';
import type { Member } from '../../model/facts.ts';
import { quorumOf } from '../../model/members.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { listedMember } from '../analysis/votes.ts';
import {
	compareAllHosts,
	compareData,
	hasMoreData,
	identityOf,
	joinByHand,
	joinFlags,
	moveDataAside,
	removeByHand,
	type MemberFacts,
} from './member-steps.ts';
import { disarmByHand, respondingVoters, stop } from './steps.ts';

/**
 * Replaces several members that serve other data than the cluster. All leave before the first one joins again: etcd adds
 * no member while a voter is missing, and a new member copies the data of the leader.
 */
export function replaceTogether(wrong: readonly Member[], facts: MemberFacts, hasAlarm: boolean): Step[] {
	const isWrong = (id: string | undefined) => wrong.some(member => member.id === id);
	const leaving = wrong.map(listedMember);
	const staying = currentMembers(facts).filter(({ id }) => !isWrong(id));
	const voters = respondingVoters(facts).filter(({ id }) => !isWrong(id));
	// They can agree with each other, so each one is compared only with the members that stay.
	const hasMore = leaving.some(member => {
		const isCompared = (endpoint: string) => [member, ...voters].some(each => each.endpoint === endpoint);
		return hasMoreData(member, { ...facts, statuses: facts.statuses.filter(({ endpoint }) => isCompared(endpoint)) });
	});
	if (hasMore || voters.length < quorumOf(currentMembers(facts).filter(({ isLearner }) => !isLearner).length)) {
		return [compareAllHosts()];
	}
	const asked = voters.at(-1);
	return [
		...leaving.map(member => compareData(member, asked, facts)),
		stop(leaving),
		...leaving.map((member): Step => ({ ...removeByHand(member, asked), needsAllVoters: true })),
		...(hasAlarm ? [disarmByHand(voters)] : []),
		...wrong.flatMap((member, index) => [
			moveDataAside(listedMember(member), facts),
			...joinByHand(
				listedMember(member),
				identityOf(member),
				asked,
				joinFlags(member, [...staying, ...wrong.slice(0, index)]),
			),
		]),
	];
}
