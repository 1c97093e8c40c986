import { Uri, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { showExplanation } from './show-explanation.ts';

/** Explains the selection of an editor, or its whole text if nothing is selected or `isWhole` is set. */
export async function explainSelection(_app: App, uri?: unknown, isWhole?: unknown): Promise<Report> {
	const editor = window.activeTextEditor;
	const document = uri instanceof Uri ? await workspace.openTextDocument(uri) : editor?.document;
	if (!document) {
		throw new ExpectedError(t('There is no text to explain. Select or copy an error or a log first.'));
	}
	const selections = isWhole !== true && editor?.document === document ? editor.selections : [];
	const selected = selections.filter(({ isEmpty }) => !isEmpty).sort((a, b) => a.start.compareTo(b.start));
	const text = selected.length > 0 ? selected.map(range => document.getText(range)).join('\n') : document.getText();
	const start = selected.length > 1 ? undefined : { uri: document.uri, line: selected[0]?.start.line ?? 0 };
	return showExplanation({ name: document.uri.path.split('/').at(-1) ?? '', text, start });
}
