import { CodeAction, CodeActionKind, Range, WorkspaceEdit, type TextDocument } from 'vscode';
import { memoize } from '../../base/memoize.ts';
import { offeredFix } from '../../config/lint/fix-files.ts';
import { migrateFile, type Migrated } from '../../config/lint/migrate.ts';
import type { Finding } from '../../model/finding.ts';
import type { TextEdit } from '../../model/fix.ts';
import { t } from '../../base/localize.ts';
import type { ParsedFile } from '../../config/parse/index.ts';
import { diagnosticOf, lintOptions } from './finding-diagnostics.ts';
import { whyUnsafeToSave } from './unsafe-to-save.ts';

type Files = readonly ParsedFile[];

/** VS Code asks after each move of the cursor. */
const lastMigration = memoize((_file: ParsedFile): { key?: string; others?: Files; migrated?: Migrated } => ({}));

/** Offered even if the old version is still valid for the target Kubernetes version. */
export function migrationsOf(
	document: TextDocument,
	file: ParsedFile,
	others: Files,
	kind: CodeActionKind,
): CodeAction[] {
	const { settings, targets } = lintOptions();
	const key = JSON.stringify([settings, targets, others.length]);
	const last = lastMigration(file);
	if (!last.migrated || last.key !== key || others.some((each, index) => each !== last.others?.[index])) {
		Object.assign(last, { key, others });
		last.migrated = migrateFile(file.source, { settings, targets, others });
	}
	const { text, refusals, to } = last.migrated;
	const action = new CodeAction(t('Migrate the file to {0}', to), kind);
	if (text !== file.source.text) {
		action.edit = replacement(document, text);
	} else if (refusals.length > 0) {
		action.disabled = { reason: t('Automatic migration is not possible: {0}', refusals.join(' ')) };
	}
	return action.edit || action.disabled ? [action] : [];
}

export function quickFixesOf(
	document: TextDocument,
	file: ParsedFile,
	others: Files,
	findings: readonly Finding[],
): CodeAction[] {
	return findings.flatMap(finding => {
		const offer = offeredFix(finding, file, { ...lintOptions(document.uri), others });
		const diagnostic = diagnosticOf(finding);
		if (!finding.fix || !offer || !diagnostic) {
			return [];
		}
		const action = new CodeAction(finding.fix.title, CodeActionKind.QuickFix);
		action.diagnostics = [diagnostic];
		if ('refusal' in offer) {
			action.disabled = { reason: offer.refusal };
		} else {
			action.edit = editOf(document, offer.edits);
			// Auto Fix applies a preferred action without showing it.
			action.isPreferred = finding.fix.automatic !== undefined;
		}
		return [action];
	});
}

/** Disables the actions that edit a document if saving it would change other bytes. */
export async function disabledIfUnsafe(document: TextDocument, actions: CodeAction[]): Promise<CodeAction[]> {
	const editing = actions.filter(({ edit }) => edit);
	const reason = editing.length > 0 ? await whyUnsafeToSave(document) : undefined;
	if (reason !== undefined) {
		for (const action of editing) {
			delete action.edit;
			action.disabled = { reason };
		}
	}
	return actions;
}

export function editOf(document: TextDocument, edits: readonly TextEdit[]): WorkspaceEdit {
	const edit = new WorkspaceEdit();
	for (const { start, end, text } of edits) {
		edit.replace(document.uri, new Range(document.positionAt(start), document.positionAt(end)), text);
	}
	return edit;
}

/** Replaces only the changed range, to keep cursors and folding. */
export function replacement(document: TextDocument, after: string): WorkspaceEdit {
	const before = document.getText();
	const most = Math.min(before.length, after.length);
	let head = 0;
	while (head < most && before[head] === after[head]) {
		head++;
	}
	let tail = 0;
	while (tail < most - head && before.at(-1 - tail) === after.at(-1 - tail)) {
		tail++;
	}
	const edit = new WorkspaceEdit();
	const range = new Range(document.positionAt(head), document.positionAt(before.length - tail));
	edit.replace(document.uri, range, after.slice(head, after.length - tail));
	return edit;
}
