import type { CardAction } from '../../report/page/advice-part.ts';

/** A command with its arguments, for a button or a menu. */
export interface FindingAction {
	readonly title: string;
	readonly command: string;
	readonly args: readonly unknown[];
	/** Fixes the problem. */
	readonly isMain?: true;
	readonly does?: CardAction['does'];
}
