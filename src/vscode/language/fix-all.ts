import { window, workspace, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import { fixFile } from '../../config/lint/fix-files.ts';
import { replacement } from './code-actions.ts';
import { lintOptions } from './finding-diagnostics.ts';
import { confirmRestart, mayRestartPod, type ManifestKnowledge } from './restart/restart-question.ts';
import type { Together } from './together.ts';
import type { Understood } from './understood.ts';
import { whyUnsafeToSave } from './unsafe-to-save.ts';

/** Each attempt is for a newer text. */
const maxAttempts = 3;

interface FixAllContext {
	readonly understood: Understood;
	readonly together: Together;
	readonly manifests: ManifestKnowledge | undefined;
	/** Nothing to fix is then not worth a message, and saving does not wait for a question. */
	readonly isOnSave: boolean;
}

/** Applies the automatic fixes to a document, without saving it. */
export async function fixAllIn(
	document: TextDocument,
	{ understood, together, manifests, isOnSave }: FixAllContext,
): Promise<void> {
	for (let attempt = 0; attempt < maxAttempts && !document.isClosed; attempt++) {
		const { version } = document;
		const file = await understood.of(document);
		const [others, unsafe] = await Promise.all([file && together.around(document, file), whyUnsafeToSave(document)]);
		if (document.version !== version) {
			continue;
		}
		const result = file && fixFile(file, { ...lintOptions(document.uri), others: others ?? [] });
		if (!result || result.fixed === 0) {
			const invalid = file?.problems.find(({ kind }) => kind === 'invalid');
			if (!isOnSave) {
				void window.showInformationMessage(
					invalid
						? t('Nothing was changed. Fix the YAML syntax in line {0} first.', invalid.line ?? 1)
						: result && result.left > 0
							? t('No fix in this file is automatic. Review the quick fix at each problem.')
							: t('No problem in this file has an automatic fix.'),
				);
			}
			return;
		}
		if (unsafe !== undefined) {
			void window.showWarningMessage(unsafe);
			return;
		}
		if (await mayRestartPod(document, manifests)) {
			if (isOnSave) {
				void window.showInformationMessage(
					t('Fixes on save leave this manifest alone, because a change restarts its pod. Use the quick fixes.'),
				);
				return;
			}
			if (!(await confirmRestart(document, manifests, result.file.source.text))) {
				return;
			}
		}
		if (document.version !== version) {
			continue;
		}
		// VS Code refuses the edit if the user has typed since this version.
		if (await workspace.applyEdit(replacement(document, result.file.source.text))) {
			return;
		}
	}
	if (!isOnSave && !document.isClosed) {
		void window.showWarningMessage(t('The fixes were not applied: the file is read-only or keeps changing.'));
	}
}
