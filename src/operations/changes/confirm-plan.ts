import { t } from '../../base/localize.ts';
import { hasActed, standingOf, type Journal } from '../journal.ts';
import { planId } from '../maintenance/parts.ts';
import type { Action, Plan, Step } from '../plan.ts';
import { findStandingChanges } from './trial-steps.ts';

/**
 * Ends the trial in which a plan of changes was interrupted: it waits, diagnoses, and confirms the change or puts it back. It makes
 * no further change. Undefined if that plan has no such trial.
 */
export function planConfirmation(journal: Journal, now: number): Plan | undefined {
	const { id, cluster, hosts, diagnosis, diffs, steps } = journal.plan;
	const [last] = findStandingChanges(journal);
	const own = steps.filter(step => last !== undefined && step.trial === last.trial);
	const changed = own
		.filter(step => step.putBack && hasActed(journal, step))
		.flatMap(({ action }) => findPlace(action) ?? []);
	if (!diagnosis || !hosts || changed.length === 0) {
		return undefined;
	}
	const isWhole = own.every(step => !step.putBack || standingOf(journal, step) === 'done');
	const toSteps = (step: Step): Step[] => {
		const { action } = step;
		if (action.kind === 'diagnose') {
			return [{ ...step, action: { ...action, mustCure: isWhole && action.mustCure === true } }];
		}
		if (action.kind !== 'node' || action.operation === 'await' || !changed.includes(findPlace(action) ?? '')) {
			return [];
		}
		if (action.operation !== 'change') {
			return [step];
		}
		const { host, work } = action;
		const { precheck: _beforeChange, ...rest } = step;
		const title = t('Check the change on {0}', work.name);
		return [{ ...rest, title, command: '', action: { kind: 'node', operation: 'await', host, work } }];
	};
	return {
		id: planId(now, 'confirm'),
		title: t('Confirm "{0}"', journal.plan.title),
		cluster,
		hosts,
		diagnosis,
		createdAt: now,
		notes: [
			t(
				'Plan {0} was interrupted after its change. This plan keeps the change if it works, and puts it back otherwise.',
				id,
			),
		],
		...(diffs && { diffs }),
		steps: own.flatMap(toSteps),
		losses: [],
	};
}

/** Each stage of a rollout has its own folder on its host. */
function findPlace(action: Action): string | undefined {
	return action.kind === 'node' ? `${action.host} ${action.work.planId}` : undefined;
}
