import { CodeAction, CodeActionKind, WorkspaceEdit, type Diagnostic, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import { replaceValue } from '../../config/editor/replace-value.ts';
import { findMarked } from '../findings/live-markers.ts';

/** Writes the value that a cause knows into the manifest of its object. Only for a document that can be edited. */
export function knownValueAction(document: TextDocument, diagnostic: Diagnostic): CodeAction | undefined {
	const { anchor } = findMarked(diagnostic)?.findings[0] ?? {};
	const replacement = anchor?.kind === 'object-field' ? anchor.replacement : undefined;
	const text = replacement && replaceValue(document.getText(diagnostic.range), replacement);
	if (!replacement || text === undefined) {
		return undefined;
	}
	const action = new CodeAction(t('Use {0}', replacement.to), CodeActionKind.QuickFix);
	action.diagnostics = [diagnostic];
	action.edit = new WorkspaceEdit();
	action.edit.replace(document.uri, diagnostic.range, text);
	return action;
}
