import type { Premise, Step } from './plan.ts';

/** The snapshots that these steps save are still there, so that they can undo a later step. */
export function stillSaved(steps: readonly Step[]): Premise[] {
	return steps.flatMap(({ postcheck }) => (postcheck?.kind === 'file' ? { condition: postcheck, early: 'never' } : []));
}
