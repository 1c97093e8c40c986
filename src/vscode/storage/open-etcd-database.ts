import { Uri, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { databaseEditor } from '../editors/database-editor.ts';
import { openWith } from '../editors/open-with.ts';

/** Opens any file as an etcd database; prompts for the file if it is missing. */
export async function openEtcdDatabase(_app: App, file?: unknown): Promise<Uri | undefined> {
	const uri = file instanceof Uri ? file : await askFile();
	if (uri) {
		await openWith(uri, databaseEditor);
	}
	return uri;
}

async function askFile(): Promise<Uri | undefined> {
	const title = t('Select an etcd database or snapshot');
	const [uri] = (await window.showOpenDialog({ title, canSelectMany: false })) ?? [];
	return uri;
}
