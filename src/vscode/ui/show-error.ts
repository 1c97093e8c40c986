import { commands, window } from 'vscode';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from './choose.ts';
import { findNextAction, type FailedCommand } from './next-step.ts';

/** Shows an expected error with its next step, and logs any other as a bug. Does not wait for the user. */
export async function showError(app: App, error: unknown, failed: FailedCommand): Promise<void> {
	if (!(error instanceof ExpectedError)) {
		app.log.bug(error);
		void window
			.showErrorMessage(t('Internal error in Quorum (see the log for details): {0}', messageOf(error)), t('Show Log'))
			.then(chosen => chosen && app.log.show());
		return;
	}
	app.log.warn(`${failed.command}: ${error.message}`);
	const key = clusterKeyOf(failed.args[0]);
	const action = findNextAction(error, key === undefined ? undefined : await app.clusters.find(key), failed);
	void window
		.showErrorMessage(error.message, ...(action ? [action] : []))
		.then(chosen => chosen && commands.executeCommand(chosen.command, ...chosen.args));
}
