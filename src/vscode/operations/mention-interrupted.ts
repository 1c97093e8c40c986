import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { findUnfinishedPlan } from '../../operations/run/unfinished-plans.ts';

/** An older plan was abandoned, and the command palette is enough for it. */
const recentMs = 3_600_000;

/** Whether a plan can be resumed. At the start of a window, it also offers one that the reload may have interrupted. */
export async function lookForInterruptedPlan(finished: Set<string>, isStart: boolean): Promise<boolean> {
	const found = await findUnfinishedPlan(finished, stateFolder());
	const lastAt = found === 'unreadable' ? undefined : found?.entries.at(-1)?.at;
	if (isStart && typeof found === 'object' && Date.now() - (lastAt ?? 0) < recentMs) {
		void offerResume(found.plan.title);
	}
	return found !== undefined;
}

async function offerResume(title: string): Promise<void> {
	const resume = t('Resume…');
	if ((await window.showWarningMessage(t('The plan "{0}" has not finished.', title), resume)) === resume) {
		await commands.executeCommand('quorum.resumePlan');
	}
}
