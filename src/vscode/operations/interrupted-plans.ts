import { Disposable, window } from 'vscode';
import type { App } from '../app.ts';
import { setContext } from '../ui/context-keys.ts';

/** Keeps the reading of journals out of the activation. */
const delayMs = 1000;

/** Shows "Resume Interrupted Plan…" only while there is one. Other windows and the command line write journals, too. */
export function watchInterruptedPlans({ connections, log }: App): Disposable {
	const finished = new Set<string>();
	let looks = 0;
	const update = async () => {
		const { lookForInterruptedPlan } = await import('./mention-interrupted.ts');
		setContext('quorum.hasInterruptedPlan', await lookForInterruptedPlan(finished, looks++ === 0));
	};
	const timer = setTimeout(() => void update().catch((error: unknown) => log.failure(error)), delayMs);
	return Disposable.from(
		// It also fires at the end of each plan.
		connections.onDidChange(() => timer.refresh()),
		window.onDidChangeWindowState(({ focused }) => focused && timer.refresh()),
		{ dispose: () => clearTimeout(timer) },
	);
}
