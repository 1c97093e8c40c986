import type { ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import type { Finding, Location } from '../../model/finding.ts';

/** Links and buttons, if the program that shows the page supports them. */
export interface PageLinks {
	/** Undefined for a file that cannot be opened. */
	fileAt?(location: Location): string | undefined;
	/** Where a finding without a file is shown. */
	placeOf?(about: Finding | ExplainedCause): PageAction | undefined;
	check?(id: string): string;
	/** Actions for a finding or a cause, the most useful first, or those for all findings of a group. */
	actionsOf?(about: Finding | ExplainedCause | ProblemGroup): readonly PageAction[];
	/** Compares the report with an earlier one, by its time. */
	compareWith?(takenAt: number): string;
	readonly actions?: readonly PageAction[];
}

export interface PageAction {
	readonly label: string;
	/** The recommended action. */
	readonly isMain?: boolean;
	readonly href: string;
}
