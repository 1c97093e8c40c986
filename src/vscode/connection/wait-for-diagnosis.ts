import { ProgressLocation, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

/** Call it before a key is renamed or forgotten: a running diagnosis would store its result under the old one. */
export async function waitForDiagnosis({ session }: App, key: string): Promise<void> {
	if (session.isRunning(key)) {
		// Its own command reports a failure, and its own notification can cancel it.
		const ended = Promise.allSettled([session.run(key, async () => undefined)]);
		const title = t('Waiting for the running diagnosis');
		await window.withProgress({ location: ProgressLocation.Notification, title }, () => ended);
	}
}
