import { commands, window, workspace, type TextDocument, type Uri } from 'vscode';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { App } from '../../app.ts';
import { replacement } from '../../language/code-actions.ts';
import { thisMachineKey } from '../this-machine.ts';
import { toDraftText } from './draft-text.ts';
import { findEditableFile } from './editable-files.ts';
import { openDraft } from './open-draft.ts';
import { findRunOfNodes } from './read-real-file.ts';

/** Goes on from a file of this machine in its draft. Its unsaved changes, or the `changed` text, move there. */
export async function editOwnFile(app: App, document: TextDocument, changed?: string): Promise<Uri | undefined> {
	const { path } = document.uri;
	const { version, isDirty } = document;
	const text = changed ?? (isDirty ? document.getText() : undefined);
	const cursor = window.visibleTextEditors.find(each => each.document === document)?.selection.active;
	const run = await findRunOfNodes(app, thisMachineKey, each => findEditableFile(each, path) !== undefined);
	const found = findEditableFile(run, path);
	if (run && !found) {
		throw new ExpectedError(t('{0} is not one of the node files that Quorum can edit.', path));
	}
	if (!found) {
		return undefined;
	}
	const file = { host: found.machine.name, path };
	const at = cursor && { line: cursor.line + 1, diagnosed: document.getText() };
	const draft = await openDraft(app, thisMachineKey, file, at);
	if (!draft || text === undefined) {
		return draft?.document.uri;
	}
	const isMoved = await workspace.applyEdit(replacement(draft.document, toDraftText(file, text, draft.real)));
	if (isMoved && document.isDirty && document.version === version) {
		// Save All would write these changes without the plan.
		await window.showTextDocument(document);
		await commands.executeCommand('workbench.action.files.revert');
		await window.showTextDocument(draft.document);
	}
	return draft.document.uri;
}
