import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';
import { waitForDiagnosis } from './wait-for-diagnosis.ts';

/** Removes a user connection with its secrets and all that is known about its cluster. */
export async function removeConnection(app: App, cluster?: unknown): Promise<void> {
	const saved = await chooseConnection(app, cluster, ({ origin }) => origin === 'user');
	if (!saved) {
		return;
	}
	if (saved.origin === 'workspace') {
		throw new ExpectedError(t('{0} is defined in the workspace settings. Remove it there.', saved.connection.name), {
			next: 'open-workspace-settings',
		});
	}
	const remove = t('Remove');
	const question = t('Remove connection {0} and its password?', saved.connection.name);
	if ((await window.showWarningMessage(question, { modal: true }, remove)) === remove) {
		await waitForDiagnosis(app, saved.key);
		await (await import('../operations/plan-part.ts')).PlanPart.refuseWhileRunning(saved.key);
		await app.connections.remove(saved);
		app.openKeys.close(saved.key);
		app.clusters.forget(saved.key);
	}
}
