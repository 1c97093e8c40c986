import type { Uri } from 'vscode';
import type { App } from '../app.ts';

/** Saves the facts of the latest run without secrets, in a file that only the user can read; returns the file. */
export default async function recordRun(
	app: App,
	cluster?: unknown,
	target?: unknown,
	anonymous?: unknown,
): Promise<Uri | undefined> {
	return (await import('../reports/record-run.ts')).recordRun(app, cluster, target, anonymous);
}
