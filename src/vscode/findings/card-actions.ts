import { explain } from '../../engine/explain.ts';
import type { CardAction } from '../../report/page/advice-part.ts';
import { findFirstTask } from '../../report/page/cards.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import type { FindingAction } from './finding-action.ts';
import { actionsOf } from './finding-actions.ts';

/** The button and the links of a card. */
export function listCardActions(run: SessionRun, about: Parameters<typeof actionsOf>[1]): CardAction[] {
	return actionsOf(run, about).map(toCardAction);
}

/** The plan that does the next step of the first card, while the state is live. */
export function findNextRepair({ run, health, course }: ClusterState): CardAction | undefined {
	const task = run && health.isLive ? findFirstTask(explain(run.report), course) : undefined;
	const repair = run && task && actionsOf(run, task).find(({ command }) => command === pageCommands.fix);
	return repair && toCardAction(repair);
}

function toCardAction({ title, command, args, isMain, does }: FindingAction): CardAction {
	const isFolded = command === pageCommands.ignore || command === pageCommands.copy;
	return { isFolded, label: title, href: commandLink(command, ...args), isMain: isMain === true, does };
}
