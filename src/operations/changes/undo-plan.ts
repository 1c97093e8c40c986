import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Journal } from '../journal.ts';
import { planId } from '../maintenance/parts.ts';
import type { Plan } from '../plan.ts';
import { findStandingChanges, stepOfPutBack } from './trial-steps.ts';

/** Whether a plan has left changes that were neither put back nor undone. That includes a plan whose process was killed. */
export function canUndo(journal: Journal): boolean {
	return findStandingChanges(journal).length > 0 && journal.entries.every(({ kind }) => kind !== 'undone');
}

/** Takes back what a plan has changed. It does not compare diagnoses, because the old state had a fault. */
export function planUndo(journal: Journal, now: number): Plan {
	const { id, title, cluster, hosts, diagnosis, diffs, ofUndo } = journal.plan;
	if (!canUndo(journal)) {
		throw new ExpectedError(t('Plan {0} has no changes that can be undone.', id));
	}
	const fault = diagnosis?.fault;
	return {
		id: planId(now, 'undo'),
		title: t('Undo "{0}"', title),
		cluster,
		...(hosts && { hosts }),
		...(diagnosis && { diagnosis }),
		undoes: id,
		createdAt: now,
		notes: [
			t('Puts back the state before plan {0}. What someone else has changed since is not overwritten.', id),
			...(fault ? [t('The fault can return: {0}.', fault.because)] : []),
		],
		...(diffs && { diffs: diffs.map(({ name, before, after }) => ({ name, before: after, after: before })) }),
		steps: findStandingChanges(journal).map(stepOfPutBack),
		...(ofUndo && ofUndo.warnings.length > 0 && { warnings: ofUndo.warnings }),
		losses: ofUndo?.losses ?? [],
	};
}
