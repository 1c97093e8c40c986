import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Journal } from '../journal.ts';
import { planId } from '../maintenance/parts.ts';
import type { Plan, Step } from '../plan.ts';
import { diffLines } from './diff-lines.ts';
import { hasOldState } from './hosts/node-steps.ts';
import { findOneWayChanges, findStandingChanges, stepOfPutBack, type StepWithPutBack } from './trial-steps.ts';

/** Whether a plan has left changes that were neither put back nor undone. That includes a plan whose process was killed. */
export function canUndo(journal: Journal): boolean {
	return findUndoable(journal).length > 0 && journal.entries.every(({ kind }) => kind !== 'undone');
}

export function isUndoable({ putBack }: Step): boolean {
	return putBack !== undefined && (putBack.action.kind !== 'node' || hasOldState(putBack.action.work));
}

function findUndoable(journal: Journal): StepWithPutBack[] {
	return findStandingChanges(journal).filter(isUndoable);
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
			...findOneWayChanges(journal).map(step => t('"{0}" has no way back, and stays.', step.title)),
			...(fault ? [t('The fault can return: {0}.', fault.because)] : []),
		],
		...(diffs && { diffs: diffs.map(({ name, before, after }) => ({ name, before: after, after: before })) }),
		steps: findUndoable(journal).map(step => stepOfPutBack(step, journal)),
		...(ofUndo && ofUndo.warnings.length > 0 && { warnings: ofUndo.warnings }),
		losses: ofUndo?.losses ?? [],
	};
}

/** What is left for a person after an undo has stopped for good. */
export function describeManualUndo({ steps, diffs = [] }: Pick<Plan, 'steps' | 'diffs'>, stopped: Step): string[] {
	const left = steps.slice(steps.findIndex(({ id }) => id === stopped.id));
	const hosts = left.flatMap(({ action }) => (action.kind === 'node' ? `${action.work.name}:` : []));
	const open = diffs.filter(({ name }) => hosts.length < left.length || hosts.some(host => name.startsWith(host)));
	return [
		t('This step has changed nothing, and running the undo again does not help. Do the rest yourself:'),
		...left.map(({ title }) => `- ${title}`),
		...open.flatMap(diff => [diff.name, ...diffLines(diff).map(({ mark, text }) => `${mark} ${text}`)]),
	];
}
