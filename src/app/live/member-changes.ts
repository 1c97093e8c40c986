import { currentMembers } from '../../etcd/analysis/cluster.ts';
import type { FactSample, From } from '../../model/facts.ts';
import { isSameMember } from '../../model/health-pages.ts';
import { failedReplies, isAnswered, isOmitted } from '../../model/reply.ts';
import { describeMembership, readPageStates, readStatusStates, type MemberState } from './situation.ts';

type Sampled = FactSample['facts'];

/** What has happened to the members of etcd since a diagnosis. */
export interface MemberChanges {
	/** Those whose process is not the one that the diagnosis saw: it has stopped, hangs, was restarted or is back. */
	readonly changed: readonly From[];
	/** Those of `changed` that did not work then. */
	readonly repaired: readonly From[];
	readonly removed: readonly From[];
	/** Those whose health page arrived in the diagnosis, but not in the newest poll. */
	readonly unseen: readonly From[];
	/** A member has another version or quota. */
	readonly isReconfigured: boolean;
	/** The leader or the alarms that the statuses of the diagnosis name may no longer be those of the cluster. */
	readonly hasOtherLeaderOrAlarm: boolean;
	/** The members no longer work together as they did. */
	readonly isClusterChanged: boolean;
}

/** One member in the diagnosis and in each poll since. */
interface History {
	readonly before: MemberState;
	readonly since: readonly MemberState[];
	readonly now: MemberState | undefined;
}

/** `polls` are those since the diagnosis, oldest first. `restarted` are the members whose pod shows a restart. */
export function findMemberChanges(
	diagnosed: Sampled,
	polls: readonly Sampled[],
	restarted: readonly From[],
): MemberChanges {
	const newest = polls.at(-1) ?? {};
	const histories = readHistories(diagnosed, polls);
	const changed = histories.filter(each => hasChanged(each) || isAmong(restarted, each.before.member));
	const listed = currentMembers({ statuses: [], memberLists: [], ...newest });
	const removed = currentMembers({ statuses: [], memberLists: [], ...diagnosed }).filter(
		({ id }) => listed.length > 0 && listed.every(other => other.id !== id),
	);
	const lacking = failedReplies(diagnosed.health ?? []).filter(isOmitted);
	const unseen = histories.filter(
		({ now }) => !newest.statuses && now?.process === 'unknown' && !isAmong(lacking, now.member),
	);
	const leaders = readStatusStates(diagnosed).flatMap(({ isLeader, member }) => (isLeader ? member : []));
	const hasLostLeader = histories.some(
		each =>
			each.since.some(state => differs(each.before, state, 'isLeaderless')) ||
			(isAmong(leaders, each.before.member) && (changed.includes(each) || wasDown(each))),
	);
	const differsNow = (field: keyof MemberState) => histories.some(({ before, now }) => differs(before, now, field));
	return {
		changed: changed.map(({ before }) => before.member),
		repaired: changed.flatMap(({ before }) => (before.process === 'runs' ? [] : before.member)),
		removed: removed.map(({ id, clientUrls }) => ({ memberId: id, endpoint: clientUrls[0] ?? '' })),
		unseen: unseen.map(({ before }) => before.member),
		isReconfigured: differsNow('settings'),
		hasOtherLeaderOrAlarm: hasLostLeader || differsNow('alarms'),
		isClusterChanged:
			changed.length + unseen.length > 0 ||
			differsNow('isLeaderless') ||
			differsNow('alarms') ||
			hasOtherMembersOrReads(diagnosed, newest),
	};
}

export function isAmong(members: readonly From[], member: From): boolean {
	return members.some(other => isSameMember(other, member));
}

/** A page is compared with a page if possible: it has its own port, and can work while the client port does not. */
function readHistories(diagnosed: Sampled, polls: readonly Sampled[]): History[] {
	const [statuses, pages] = [readStatusStates(diagnosed), readPageStates(diagnosed)];
	const states = polls.at(-1)?.statuses ? [...statuses, ...pages] : [...pages, ...statuses];
	const known = states.toSorted((a, b) => Number(a.process === 'unknown') - Number(b.process === 'unknown'));
	const polled = polls.map(poll => (poll.statuses ? readStatusStates(poll) : readPageStates(poll)));
	const findIn = (all: readonly MemberState[], { member }: MemberState) =>
		all.find(other => isSameMember(other.member, member));
	return known
		.filter(before => findIn(known, before) === before)
		.map(before => {
			const all = polled.map(each => findIn(each, before));
			// That a page fails which has never worked says nothing about a member that gave its status.
			const isPageUntried = before.process === 'runs' && statuses.includes(before) && !polls.at(-1)?.statuses;
			const isTelling = !isPageUntried || all.some(state => state?.process === 'runs');
			const since = isTelling ? all : [];
			return { before, since: since.filter(state => state !== undefined), now: since.at(-1) };
		});
}

/** A member in a crash loop has not changed while it fails as before. */
function hasChanged({ before, since, now }: History): boolean {
	if (before.process === 'runs' && since.some(state => state.hasEnded || differs(before, state, 'settings'))) {
		return true;
	}
	return (
		now !== undefined &&
		now.process !== 'unknown' &&
		(now.process !== before.process || differs(before, now, 'hasEnded'))
	);
}

/** A page that already failed in the diagnosis shows no change. */
function wasDown({ before, since }: History): boolean {
	return before.process !== 'down' && since.some(({ process }) => process === 'down');
}

/** Only if both show the field. */
function differs(before: MemberState, now: MemberState | undefined, field: keyof MemberState): boolean {
	return before[field] !== undefined && now?.[field] !== undefined && before[field] !== now[field];
}

function hasOtherMembersOrReads(diagnosed: Sampled, newest: Sampled): boolean {
	const memberships = [diagnosed, newest].map(describeMembership).filter(each => each !== '');
	const reads = [diagnosed, newest].flatMap(({ linearizableReads }) => linearizableReads?.some(isAnswered) ?? []);
	return new Set(memberships).size > 1 || new Set(reads).size > 1;
}
