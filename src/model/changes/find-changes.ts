import type { StepBase } from '../action.ts';
import type { Change } from './change.ts';

/** The changes with which an action begins. There are none if a person must do or check something first. */
export function findChanges(steps: readonly StepBase[]): Change[] {
	const end = steps.findIndex(step => !isOfChange(step));
	return steps.slice(0, end < 0 ? steps.length : end).flatMap(({ changes = [] }) => changes);
}

export function isOfChange({ changes, isPartOfChange }: StepBase): boolean {
	return changes !== undefined || isPartOfChange === true;
}
