import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { Decision } from '../decide.ts';

/** Options with which the refused command goes on. */
export interface WayForward {
	/** When to use them; introduces the command. */
	readonly condition: string;
	readonly options: readonly string[];
	/** The cluster that the plan is then for, if that is known. */
	readonly clusterId?: string | undefined;
}

/** A refusal that the user can answer. The command line prints each full command. */
export class OptionsRequired extends ExpectedError {
	readonly waysForward: readonly WayForward[];
	/** The hosts were read, and the user has to choose among their data. */
	readonly isChoice: boolean;

	constructor(message: string, waysForward: readonly WayForward[], isChoice = false) {
		super(message, { next: 'start-again' });
		this.waysForward = waysForward;
		this.isChoice = isChoice;
	}
}

export function waysToChoose({ choice, ranking }: Decision): WayForward[] {
	return (choice?.hosts ?? []).map(host => ({
		condition: t('To keep the data of {0}, run:', host),
		options: ['--from', host],
		clusterId: ranking.find(each => each.host === host)?.rank.clusterId,
	}));
}

export function waysToDeclareLost({ unread, withheld }: Decision): WayForward[] {
	const names = unread.map(({ name }) => name);
	const condition = t('Only if the data of {0} is gone for good, run:', names.join(', '));
	return withheld === undefined ? [] : [{ condition, options: names.flatMap(name => ['--lost', name]) }];
}
