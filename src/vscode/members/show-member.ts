import { window, type Uri } from 'vscode';
import type { App } from '../app.ts';
import { memberUri } from './member-document.ts';
import { demandMember } from './member-of.ts';

/** Shows the details of a member. The focus stays in the tree. */
export async function showMember(app: App, member?: unknown): Promise<Uri> {
	const uri = memberUri(await demandMember(app, member));
	app.documents.refresh(uri);
	await window.showTextDocument(uri, { preview: true, preserveFocus: true });
	return uri;
}
