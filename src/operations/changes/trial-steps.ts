import { t } from '../../base/localize.ts';
import { hasActed, standingOf, type Journal } from '../journal.ts';
import { numbered } from '../maintenance/parts.ts';
import type { PutBack, Step } from '../plan.ts';
import { compareMs } from './judge-trial.ts';
import type { Trial } from './request.ts';

/** The steps of a plan of changes. Only after the last trial must the fault be gone. */
export function stepsOfTrials(trials: readonly Trial[], hasFault: boolean): Step[] {
	const diagnose = { command: '', canRepeat: true, timeoutMs: compareMs };
	const before: Step = {
		...diagnose,
		id: 'diagnose-before',
		title: t('Check what works now'),
		action: { kind: 'diagnose', when: 'before' },
	};
	const steps = trials.flatMap(({ steps: changing, keep }, trial): Step[] => {
		const mustCure = trial === trials.length - 1;
		const after: Step = {
			...diagnose,
			id: 'diagnose-after',
			title: nameDiagnosis(changing, mustCure && hasFault),
			action: { kind: 'diagnose', when: 'after', mustCure },
		};
		return [
			...[...changing, after].map(step => ({ ...step, trial })),
			...keep.map(step => ({ ...step, trial, isKeep: true })),
		];
	});
	return numbered([before, ...steps]);
}

function nameDiagnosis(changing: readonly Step[], mustCure: boolean): string {
	if (changing.some(isOneWay) && changing.every(({ putBack }) => !putBack)) {
		return t('Diagnose again');
	}
	return mustCure
		? t('Diagnose again, and undo the change if it did not help or anything got worse')
		: t('Diagnose again, and put the old state back if anything got worse');
}

/** Whether a step changes a host, and has no way back. */
export function isOneWay({ action }: Step): boolean {
	return action.kind === 'node' && action.operation === 'change' && action.work.isOneWay === true;
}

export type StepWithPutBack = Step & { readonly putBack: PutBack };

/** The steps that may have changed something and were not put back, the last one first. */
export function findStandingChanges(journal: Journal): StepWithPutBack[] {
	const isPutBack = ({ id }: Step): boolean =>
		journal.entries.some(entry => entry.kind === 'put-back' && entry.step === id && entry.isDone);
	return journal.plan.steps
		.filter((step): step is StepWithPutBack => step.putBack !== undefined)
		.filter(step => hasActed(journal, step) && !isPutBack(step))
		.toReversed();
}

export function stepOfPutBack(step: StepWithPutBack, journal: Journal): Step {
	const { action, ...putBack } = step.putBack;
	const wasMade = standingOf(journal, step) === 'done';
	const own = action.kind === 'node' && action.operation === 'put-back' ? { ...action, wasMade } : action;
	return { id: `put-back-${step.id}`, ...putBack, action: own, canRepeat: true };
}

export function findOneWayChanges(journal: Journal): Step[] {
	return journal.plan.steps.filter(step => isOneWay(step) && hasActed(journal, step));
}
