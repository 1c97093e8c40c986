import type { TextDocument, Uri } from 'vscode';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { placeInChosenFiles } from '../files/choose-cluster-files.ts';
import { readFileAnswers, saveFileAnswers } from '../files/file-answers.ts';

/** The context that a file belongs to by the user's word. Undefined if there is none, or several. */
export async function findTiedContext(app: App, uri: Uri): Promise<ContextEntry | undefined> {
	const tied = await listTiedContexts(app, uri);
	return tied.length === 1 ? tied[0] : undefined;
}

/** An earlier file with this path can have belonged to another context. */
export async function tieToContext(app: App, uri: Uri, entry: ContextEntry): Promise<void> {
	for (const { key } of [...(await listTiedContexts(app, uri)), entry]) {
		await saveFileAnswers(app.workspaceState, key, new Map([[uri.toString(), key === entry.key]]));
	}
}

async function listTiedContexts({ kubernetes, workspaceState }: App, uri: Uri): Promise<ContextEntry[]> {
	const { entries } = await kubernetes.contexts();
	return entries.filter(({ key }) => readFileAnswers(workspaceState, key).get(uri.toString()) === true);
}

/** An untitled document at the time of a save. */
export interface Draft {
	readonly uri: Uri;
	readonly text: string;
}

/** Gives a file the context of the untitled document from which it was saved. VS Code does not say which one that is. */
export async function inheritTie(app: App, saved: TextDocument, drafts: readonly Draft[]): Promise<void> {
	// Saving can trim lines, and change their ends.
	const squeeze = (text: string): string => text.replace(/\s+/g, '');
	const content = squeeze(saved.getText());
	const draft =
		drafts.find(({ text }) => squeeze(text) === content) ?? drafts.find(({ uri }) => uri.path === saved.uri.path);
	const entry = draft && (await findTiedContext(app, draft.uri));
	if (entry) {
		await tieToContext(app, saved.uri, entry);
		await placeInChosenFiles(app, entry.key);
	}
}
