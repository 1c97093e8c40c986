import type { SshHost } from '../../../net/ssh/ssh-host.ts';
import type { LogCondition, Premise, Step } from '../../plan.ts';
import { dataStateOf, isAssessed, mayHaveLeader, type Assessed, type Assessment } from '../assessment.ts';
import { findSaved } from '../save-present.ts';

/** What a plan has read on a host, as a condition that holds while it is still true. */
export interface Reading {
	readonly ssh: SshHost;
	readonly condition: LogCondition;
}

/**
 * One for each host whose data is known; the plan lists the others as a possible loss. `deliberate` is set for a plan that
 * replaces the data of a working cluster on purpose. It has the steps that save that data.
 */
export function readingsOf(assessments: readonly Assessment[], deliberate: readonly Step[] | undefined): Reading[] {
	const snapshot = findSaved(deliberate ?? []);
	const isRunning = deliberate !== undefined && mayHaveLeader(assessments);
	return assessments.filter(isAssessed).flatMap(each => {
		const condition = conditionOf(each);
		if (!condition || !('ssh' in each.host)) {
			return [];
		}
		const saved = snapshot && snapshot.about.clusterId === condition.clusterId ? { savedIn: snapshot.path } : {};
		return { ssh: each.host.ssh, condition: isRunning ? { ...condition, ...saved, allows: 'bookkeeping' } : condition };
	});
}

function conditionOf(assessed: Assessed): LogCondition | undefined {
	const { host, look, data, disk } = assessed;
	const isKnown = dataStateOf(assessed).kind !== 'unknown' && !disk?.unread.some(({ part }) => part === 'wal');
	if (!isKnown || !data || look?.dataDir === undefined) {
		return undefined;
	}
	const { clusterId, memberId, log } = disk ?? {};
	const { lastIndex = 0, lastTerm, snapshotIndex = 0 } = log ?? {};
	return {
		kind: 'log',
		host: host.name,
		dataDir: look.dataDir,
		...(look.walDir !== undefined && { walDir: look.walDir }),
		...(clusterId !== undefined && memberId !== undefined && { clusterId, memberId }),
		hadDatabase: disk?.database !== undefined,
		index: Math.max(lastIndex, snapshotIndex),
		...(lastTerm !== undefined && lastIndex >= snapshotIndex && { term: lastTerm }),
	};
}

/** For the step that starts the new cluster on `first`. It gives up what the other hosts have. */
export function allUnchanged(readings: readonly Reading[], first: string, effect: 'moves' | 'changes'): Premise[] {
	return readings.map(({ condition }) => ({
		...(condition.host === first ? ownPremise(condition, effect) : { condition }),
		// Clients write until the plan stops them, so a new plan would never get past an early comparison.
		...(condition.allows && { early: 'on-resume' as const }),
	}));
}

/** For a step that replaces the data of one host. */
export function unchanged(readings: readonly Reading[], host: string, effect: 'moves' | 'changes'): Premise[] {
	return readings
		.filter(({ condition }) => condition.host === host)
		.map(({ condition: { savedIn: _, ...condition } }) => ownPremise(condition, effect));
}

function ownPremise(condition: LogCondition, effect: 'moves' | 'changes'): Premise {
	return effect === 'moves' ? { condition: { ...condition, mayBeGone: true } } : { condition, isChangedByStep: true };
}

/** For a step that starts or stops a member: its host still has the files of that member. */
export function withSameMember(step: Step, readings: readonly Reading[], host: string): Step {
	const own = readings.filter(({ condition }) => condition.host === host);
	return { ...step, reliesOn: own.map(({ condition }) => ({ condition: { ...condition, allows: 'entries' } })) };
}
