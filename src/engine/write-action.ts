import type { ActionStep, Step } from '../model/action.ts';
import type { Installation } from '../procedures/installation.ts';
import { discardsData } from '../procedures/intent.ts';
import { requireProof, type BetterCopy } from '../procedures/proof.ts';
import { writeSteps, type CommandWriter } from './commands.ts';

/** What a run has seen of the data that these steps would discard. */
export type CopyFinder = (steps: readonly Step[]) => BetterCopy;

export type ActionWriter = (action: readonly Step[], isProved: boolean) => ActionStep[];

/** The one way from the action of a cause to the steps of a report, so that none discards data without proof. */
export function createActionWriter(
	findCopy: CopyFinder,
	findInstallation: () => Installation,
	writer: CommandWriter | undefined,
): ActionWriter {
	return (action, isProved) => {
		const safe = action.some(discardsData)
			? requireProof(action, { isProved, copy: findCopy(action) }, findInstallation())
			: action;
		return writeSteps(safe, writer);
	};
}
