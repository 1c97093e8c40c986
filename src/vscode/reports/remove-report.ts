import type { App } from '../app.ts';
import { chooseRun } from '../ui/choose.ts';

/** Removes a report from the window; its source file is not changed. */
export async function removeReport(app: App, cluster?: unknown): Promise<void> {
	const run = await chooseRun(app, cluster);
	if (run) {
		app.session.forget(run.source.key);
	}
}
