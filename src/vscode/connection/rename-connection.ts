import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';
import type { SavedConnection } from './saved-connection.ts';

export async function renameConnection(app: App, cluster?: unknown): Promise<SavedConnection | undefined> {
	const saved = await chooseConnection(app, cluster, ({ origin }) => origin === 'user');
	if (saved?.origin === 'workspace') {
		throw new ExpectedError(t('{0} is defined in the workspace settings. Rename it there.', saved.connection.name), {
			next: 'open-workspace-settings',
		});
	}
	return saved && (await import('./rename.ts')).askNewName(app, saved);
}
