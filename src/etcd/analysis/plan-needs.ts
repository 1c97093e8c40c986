import type { Alarm, Facts, Member } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { alarmIn } from './alarms.ts';
import { afterRemoval, spareVotes, whileInterrupted, type Tally } from './quorum.ts';

// What the plans demand of a cluster. They refuse by these judgments, and advice that names a plan asks them first.

/** etcd allows one learner at a time by default. */
export function findOtherLearners<M extends Member>(members: readonly M[], exceptId?: string): M[] {
	return members.filter(({ id, isLearner }) => isLearner && id !== exceptId);
}

/** A corrupt leader raises the alarm for intact members, so hashes count for more. */
export function hasCorruptAlarm(alarms: readonly Alarm[], id: string): boolean {
	return alarms.some(({ alarm, memberId }) => alarm === 'CORRUPT' && memberId === id);
}

/** Whether these members exist, and each has that alarm by the status of any member. */
export function haveCorruptAlarms(
	members: readonly Pick<Member, 'id'>[],
	{ statuses }: Pick<Facts, 'statuses'>,
): boolean {
	const alarms = answersOf(statuses).flatMap(({ answer }) => answer.errors.flatMap(alarmIn));
	return members.length > 0 && members.every(({ id }) => hasCorruptAlarm(alarms, id));
}

export interface PlanNeeds {
	/** `all`: other than the member of the plan. etcd adds no member, and no plan blocks one, while a voter is missing. */
	readonly voters: 'all' | 'quorum' | 'quorum-after-removal' | 'quorum-while-interrupted';
	readonly addsLearner?: true;
}

/** By the first words of the command. */
export const planNeeds: Readonly<Record<string, PlanNeeds>> = {
	'alarm disarm': { voters: 'quorum' },
	'alarm resolve': { voters: 'all' },
	compact: { voters: 'quorum' },
	defrag: { voters: 'all' },
	'downgrade cancel': { voters: 'quorum' },
	'member add': { voters: 'all', addsLearner: true },
	'member promote': { voters: 'quorum' },
	'member remove': { voters: 'quorum-after-removal' },
	'member replace': { voters: 'all', addsLearner: true },
	'member update': { voters: 'quorum-while-interrupted' },
	'move-leader': { voters: 'quorum' },
};

/** The voters whose absence makes the plan refuse. `memberId` is the member that it changes. */
export function findAwaitedVoters({ voters: need }: PlanNeeds, tally: Tally, memberId = ''): Member[] {
	const missing = tally.voters.filter(voter => !tally.voting.includes(voter));
	const others = missing.filter(({ id }) => id !== memberId);
	if (spareVotes(tally) < 0) {
		return others.length > 0 ? others : missing;
	}
	const isRefused = {
		all: true,
		quorum: false,
		'quorum-after-removal': spareVotes(afterRemoval(tally, memberId)) < 0,
		'quorum-while-interrupted': spareVotes(whileInterrupted(tally, memberId)) < 0,
	}[need];
	return isRefused ? others : [];
}
