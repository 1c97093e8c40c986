import { CodeAction, CodeActionKind, Uri, workspace, type WorkspaceEdit } from 'vscode';
import { t } from '../../base/localize.ts';
import { addedErrors, addedErrorsInWords, changeOf, type ChangeContext } from '../../config/lint/added-errors.ts';
import { guardedEdits } from '../../config/lint/fix-guard.ts';
import type { ParsedFile } from '../../config/parse/manifest-set.ts';
import { parseFile } from '../../config/parse/parse.ts';
import type { Finding } from '../../model/finding.ts';
import type { Fix } from '../../model/fix.ts';
import { editOf } from './code-actions.ts';
import { diagnosticOf, lintOptions } from './finding-diagnostics.ts';
import { whyUnsafeToSave } from './unsafe-to-save.ts';

/** The file that a fix changes. */
export function findFixedFile(fix: Fix | undefined, files: readonly ParsedFile[]): ParsedFile | undefined {
	return files.find(({ configs }) => configs.some(({ id }) => id === fix?.edits[0]?.document));
}

/** The edit of a fix for a file that need not be open, or the reason against it. `file` is as the fix has seen it. */
export async function prepareFix(
	fix: Fix,
	file: ParsedFile,
	uri: Uri,
	around: Pick<ChangeContext, 'targets' | 'others'>,
): Promise<WorkspaceEdit | string> {
	const document = await workspace.openTextDocument(uri);
	const now = parseFile({ ...file.source, text: document.getText() });
	const describe = ({ configs }: ParsedFile): string =>
		JSON.stringify(configs.map(({ root, withBranches }) => withBranches ?? root));
	const guarded = describe(now) === describe(parseFile(file.source)) ? guardedEdits(fix, now, around) : undefined;
	if (!guarded) {
		return t('The files have changed, and the fix does not apply any more.');
	}
	if ('refusal' in guarded) {
		return guarded.refusal;
	}
	const { edits } = guarded;
	const errors = addedErrors([changeOf(now, edits)], lintOptions());
	return errors.length > 0
		? addedErrorsInWords(errors)
		: ((await whyUnsafeToSave(document)) ?? editOf(document, edits));
}

/** Quick fixes that change another file than that of their marker, and show it. */
export async function listFixesElsewhere(
	findings: readonly Finding[],
	others: readonly ParsedFile[],
): Promise<CodeAction[]> {
	const actions: CodeAction[] = [];
	for (const finding of findings) {
		const file = findFixedFile(finding.fix, others);
		const diagnostic = diagnosticOf(finding);
		if (finding.fix && file && diagnostic) {
			const uri = Uri.parse(file.source.path);
			const edit = await prepareFix(finding.fix, file, uri, { targets: lintOptions().targets, others });
			const action = new CodeAction(finding.fix.title, CodeActionKind.QuickFix);
			const command = { title: action.title, command: 'vscode.open', arguments: [uri] };
			actions.push(
				Object.assign(
					action,
					{ diagnostics: [diagnostic] },
					typeof edit === 'string' ? { disabled: { reason: edit } } : { edit, command },
				),
			);
		}
	}
	return actions;
}
