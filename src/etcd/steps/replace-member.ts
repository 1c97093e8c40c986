import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { findReplaceable } from '../analysis/replaceable.ts';
import { stateOf } from '../analysis/state.ts';
import { listedMember } from '../analysis/votes.ts';
import { confirmOnHost, othersThan, replaceByHand, replacePlan, stopAndReplace } from './member-steps.ts';
import { awaitVoters, stop } from './steps.ts';

export interface FailedMember {
	readonly name: string | undefined;
	/** The remedy of its error. The checks in it come first. */
	readonly advice: readonly Step[];
	/** Without its host, only its log is known, so the user compares its data with the cluster. */
	readonly wasHostRead: boolean;
}

/** Gives new data to a member that does not start with its own. Undefined unless the other members have quorum. */
export function replaceMember({ name, advice, wasHostRead }: FailedMember, facts: Partial<Facts>): Step[] | undefined {
	const { statuses = [], memberLists = [], now = 0 } = facts;
	const known = { ...facts, statuses, memberLists, now };
	const listed = findReplaceable(name, known);
	if (!listed) {
		return undefined;
	}
	const member = listedMember(listed);
	const checks = confirmOnHost(advice, member, known);
	if (!wasHostRead) {
		return [...checks, ...stopAndReplace(listed, known)];
	}
	if (stateOf(facts)?.reads !== 'work') {
		return undefined;
	}
	const others = othersThan(member, known);
	const plan = replacePlan(member, others, [stop([member]), ...replaceByHand(listed, known, others.at(-1))]);
	return [...checks, ...awaitVoters(known, member), plan];
}
