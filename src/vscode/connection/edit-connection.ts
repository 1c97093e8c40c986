import { commands } from 'vscode';
import type { App } from '../app.ts';
import { onlyLogin } from '../page/command-link.ts';
import { chooseConnection } from '../ui/choose.ts';
import type { SavedConnection } from './saved-connection.ts';

/** Edits a connection in a list of its fields, or in the settings if it belongs to the workspace. */
export async function editConnection(
	app: App,
	cluster?: unknown,
	part?: unknown,
): Promise<SavedConnection | undefined> {
	const saved = await chooseConnection(app, cluster);
	if (saved?.origin === 'workspace') {
		await commands.executeCommand('workbench.action.openWorkspaceSettings', { query: 'quorum.connections' });
		return undefined;
	}
	const { editFields, editLogin } = await import('./edit-fields.ts');
	return saved && (part === onlyLogin ? editLogin(app, saved) : editFields(app, saved));
}
