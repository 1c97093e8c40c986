import { window, workspace } from 'vscode';
import type { App } from '../app.ts';
import { objectUri, objectTargetOf } from './object-document.ts';

export async function showObject(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	const target = objectTargetOf(cluster, object);
	if (!target) {
		return undefined;
	}
	const uri = objectUri(target);
	app.documents.refresh(uri);
	await window.showTextDocument(await workspace.openTextDocument(uri), { preview: true });
	return uri;
}
