import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Seen } from '../executor.ts';
import { findPointOfNoReturn, isIrreversible } from '../irreversible.ts';
import { standingOf, type Journal } from '../journal.ts';
import type { Condition, Premise, Step } from '../plan.ts';

/** Reads a condition now. Throws `ExpectedError` if it cannot. */
export type Look = (condition: Condition) => Promise<Seen>;

/** Why a step must not run. `isOutdated`: only a new plan can go on. */
export interface Objection {
	readonly reported: string;
	readonly isOutdated: boolean;
}

/** A premise that does not hold. It has no condition if the plan has stored none. */
interface Change {
	readonly condition?: Condition;
	readonly reported: string;
}

/** Compares early what the first irreversible step relies on, so that an outdated plan stops no member. */
export async function objectionAhead(
	journal: Journal,
	next: Step,
	isResumed: boolean,
	look: Look,
): Promise<Objection | undefined> {
	const step = findPointOfNoReturn(journal);
	if (!step || step === next) {
		return undefined;
	}
	const premises = step.reliesOn?.filter(({ early }) => early === undefined || (early === 'on-resume' && isResumed));
	const changes = premises ? await findChanges(premises, look) : [withoutReading()];
	return changes.length > 0 ? outdated(changes) : undefined;
}

/** Reads again what the approval of a step relied on. Returns the step as it may run now, or why it may not. */
export async function reviewStep(journal: Journal, step: Step, look: Look): Promise<Step | Objection> {
	const { steps } = journal.plan;
	const isBegun = standingOf(journal, step) === 'begun';
	const { changes, ownChanges } = await changesFor(step, isBegun, look);
	if (changes.length + ownChanges.length === 0) {
		return step;
	}
	// A new plan cannot take the place of one that has replaced data or removed a member.
	const isPastReturn = steps.slice(0, steps.indexOf(step)).some(isIrreversible);
	if (step.action.kind === 'manual' && (isPastReturn || changes.length === 0)) {
		const warning = t(
			'Unless you have done this step already, do it only after you have checked that it loses nothing that you need. Its instructions are in the runbook.',
		);
		const instructions = [inWords([...changes, ...ownChanges]), warning];
		return { ...step, command: '', action: { kind: 'manual', instructions } };
	}
	// If the new cluster has lost its data, the old members have the only copies.
	if (!isPastReturn || changes.some(({ condition }) => condition?.kind === 'etcd')) {
		return outdated(changes);
	}
	const wayOn = t(
		'The new cluster has started already, and this member keeps its data. To go on, stop the member, copy the keys that you need from it, run the command of this step from the runbook, and resume the plan.',
	);
	return { reported: `${inWords(changes)} ${wayOn}`, isOutdated: false };
}

/** `ownChanges` can be the result of an earlier attempt of a manual step. */
async function changesFor(
	step: Step,
	isBegun: boolean,
	look: Look,
): Promise<{ changes: Change[]; ownChanges: Change[] }> {
	const { reliesOn, doneWhen, action } = step;
	if (!reliesOn) {
		const isSafe = !isIrreversible(step) || (doneWhen !== undefined && (await look(doneWhen)).holds);
		const found = isSafe ? [] : [withoutReading()];
		return isBegun && action.kind === 'manual'
			? { changes: [], ownChanges: found }
			: { changes: found, ownChanges: [] };
	}
	const own = reliesOn.filter(({ isChangedByStep }) => isBegun && isChangedByStep);
	return {
		changes: await findChanges(
			reliesOn.filter(premise => !own.includes(premise)),
			look,
		),
		ownChanges: action.kind === 'manual' ? await findChanges(own, look) : [],
	};
}

/** A change that was seen counts even if another premise cannot be read. */
async function findChanges(premises: readonly Premise[], look: Look): Promise<Change[]> {
	const results = await Promise.allSettled(
		premises.map(async ({ condition }) => ({ condition, ...(await look(condition)) })),
	);
	const changes = results.flatMap(each => (each.status === 'fulfilled' && !each.value.holds ? each.value : []));
	const errors: unknown[] = results.flatMap(each => (each.status === 'rejected' ? [each.reason] : []));
	const [error] = [...errors.filter(each => !(each instanceof ExpectedError)), ...errors];
	if (error === undefined || (error instanceof ExpectedError && changes.length > 0)) {
		return changes;
	}
	throw error instanceof ExpectedError
		? new ExpectedError(
				t(
					'Could not check whether the plan is still valid: {0} If this cannot be fixed, create a new plan.',
					error.message.replace(/\.?$/, '.'),
				),
			)
		: error;
}

function withoutReading(): Change {
	return { reported: t('An earlier version of Quorum created this plan, and did not store what it had read.') };
}

function inWords(changes: readonly Change[]): string {
	return changes.map(({ reported }) => reported).join(' ');
}

function outdated(changes: readonly Change[]): Objection {
	return { reported: `${t('The plan is outdated.')} ${inWords(changes)}`, isOutdated: true };
}
