import type { ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Finding, Location } from '../../model/finding.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';

/** Links and buttons, if the program that shows the page supports them. */
export interface PageLinks {
	/** Undefined for a file that cannot be opened. */
	fileAt?(location: Location): string | undefined;
	/** Where a finding without a file is shown. */
	placeOf?(about: Finding | ExplainedCause): PageAction | undefined;
	/** Open a difference or a change as a diff, and put a change back. */
	linksOfLead?(item: LeadItem): readonly PageAction[];
	check?(id: string): string;
	/** Actions for a finding or a cause, the most useful first, or those for all findings of a group. */
	actionsOf?(about: Finding | ExplainedCause | ProblemGroup): readonly PageAction[];
	/** Compares the report with an earlier one, by its time. */
	compareWith?(takenAt: number): string;
	/** Types a stored command of a step into a terminal; undefined if it is not offered. */
	terminalFor?(step: ActionStep, command: string): string | undefined;
	/** The page has the script that its copy buttons need. */
	readonly canCopy?: boolean;
	/** For what no cause explains. */
	readonly investigate?: PageAction;
	readonly actions?: readonly PageAction[];
}

export interface PageAction {
	readonly label: string;
	/** The recommended action. */
	readonly isMain?: boolean;
	/** Seldom needed, and so in a menu. */
	readonly isFolded?: boolean;
	readonly href: string;
}

/** `manifests/etcd.yaml:17`, after the name of its host if it has one. */
export function shortLocation({ file, line }: Location): string {
	const host = /^[^/\\]{2,}:(?=\/)/.exec(file)?.[0];
	const end = `${file.split(/[/\\]/).slice(-2).join('/')}:${line}`;
	return host === undefined || end.startsWith(host) ? end : `${host} ${end}`;
}
