import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';

/** Marks or unmarks a connection as production. Changes to such a cluster require typing its name. */
export async function markProduction(app: App, cluster?: unknown): Promise<void> {
	const saved = await chooseConnection(app, cluster, ({ origin }) => origin === 'user');
	if (!saved) {
		return;
	}
	const { isProduction = false, ...connection } = saved.connection;
	if (saved.origin === 'workspace') {
		throw new ExpectedError(
			t('{0} is defined in the workspace settings. Mark it as production there.', connection.name),
			{ next: 'open-workspace-settings' },
		);
	}
	await app.connections.save(
		{ ...connection, ...(!isProduction && { isProduction: true }) },
		await app.connections.secretsOf(saved),
	);
	const message = isProduction
		? t('{0} is no longer marked as production.', connection.name)
		: t('{0} is marked as production. You must type its name to confirm each operation.', connection.name);
	void window.showInformationMessage(message);
}
