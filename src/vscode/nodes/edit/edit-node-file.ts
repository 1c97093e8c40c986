import { Uri, window, workspace } from 'vscode';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { isObject } from '../../../base/shapes.ts';
import type { App } from '../../app.ts';
import { parseHostUri } from '../host-document.ts';
import { isThisMachineNode } from '../this-machine.ts';
import { chooseNodeFile } from './choose-node-file.ts';
import { editOwnFile } from './edit-own-file.ts';
import { findEditableFile, type EditableFile } from './editable-files.ts';
import { readDrafts } from './node-drafts.ts';
import { openDraft } from './open-draft.ts';
import { findRunOfNodes } from './read-real-file.ts';
import { draftScheme, viewScheme } from './schemes.ts';

/**
 * Opens the real file of a node. It is given as a cluster, the name of a file in its report and a line; as the URI of an
 * editor, and for a file of this machine perhaps its changed `text`; or as the row of a node or a member. Default: the active editor.
 */
export async function editNodeFile(app: App, ...args: readonly unknown[]): Promise<Uri | undefined> {
	const [from = window.activeTextEditor?.document.uri, name, line] = args;
	if (from instanceof Uri) {
		return editShownFile(app, from, isObject(name) && typeof name['text'] === 'string' ? name['text'] : undefined);
	}
	if (typeof from === 'string' && typeof name === 'string') {
		return editNamedFile(app, from, name, Number.isInteger(line) && Number(line) > 0 ? Number(line) : undefined);
	}
	const chosen = await chooseNodeFile(app, from);
	return chosen && edit(app, chosen);
}

async function editShownFile(app: App, uri: Uri, changed: string | undefined): Promise<Uri | undefined> {
	const editor = window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
	if (uri.scheme === viewScheme) {
		const { key, name } = parseHostUri(uri);
		return editNamedFile(app, key, name, editor && editor.selection.active.line + 1);
	}
	const draft = uri.scheme === draftScheme ? (await readDrafts(app)).at(uri) : undefined;
	if (draft) {
		return (await openDraft(app, draft.cluster, draft))?.document.uri;
	}
	if (uri.scheme !== 'file' || !(await isThisMachineNode())) {
		throw new ExpectedError(t('This file is not on a node. Select a node or a member in the Clusters view.'));
	}
	return editOwnFile(app, await workspace.openTextDocument(uri), changed);
}

async function editNamedFile(app: App, key: string, name: string, line: number | undefined): Promise<Uri | undefined> {
	const run = await findRunOfNodes(app, key, each => findEditableFile(each, name) !== undefined);
	const found = findEditableFile(run, name);
	if (run && !found) {
		throw new ExpectedError(t('{0} is not one of the node files that Quorum can edit.', name));
	}
	return found && edit(app, found, line);
}

async function edit(app: App, { run, machine, file }: EditableFile, line?: number): Promise<Uri | undefined> {
	const at = line === undefined ? undefined : { line, diagnosed: file.text };
	return (await openDraft(app, run.source.key, { host: machine.name, path: file.path }, at))?.document.uri;
}
