import { commands, Uri, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

/** Shows the content of an etcd data directory; prompts for the folder if it is missing. */
export async function openDataDirectory(app: App, folder?: unknown): Promise<string | undefined> {
	const path = (folder instanceof Uri ? folder : await askFolder())?.fsPath;
	if (path === undefined) {
		return undefined;
	}
	const { outlineOf } = await import('../../storage/inspect/browse/data-directory.ts');
	// Throws if there are no etcd files.
	outlineOf(path);
	app.dataDirectories.add(path);
	await commands.executeCommand('quorum.dataDirectory.focus');
	return path;
}

async function askFolder(): Promise<Uri | undefined> {
	const title = t('Select an etcd data directory, such as /var/lib/etcd');
	const options = { title, canSelectMany: false, canSelectFiles: false, canSelectFolders: true };
	const [uri] = (await window.showOpenDialog(options)) ?? [];
	return uri;
}
