import { Range, window, workspace, type TextDocument } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Site } from '../../config/analysis/config-tree.ts';
import { addedErrors, changeOf } from '../../config/lint/added-errors.ts';
import { guardedEdits } from '../../config/lint/fix-guard.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import { findOwnCluster } from '../../config/recipes/own-cluster.ts';
import type { Finding } from '../../model/finding.ts';
import type { Fix, TextEdit } from '../../model/fix.ts';
import { editOf } from '../language/code-actions.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import { whyUnsafeToSave } from '../language/unsafe-to-save.ts';

/** One version of a document with a ClusterConfiguration. */
export interface KubeadmDocument {
	readonly document: TextDocument;
	readonly file: ParsedFile;
	readonly cluster: Site;
}

/** Throws `ExpectedError`. */
export function readKubeadmDocument(document: TextDocument): KubeadmDocument {
	const file = parseFile({ path: document.uri.toString(), text: document.getText() });
	const cluster = findOwnCluster(file);
	if (!cluster) {
		throw new ExpectedError(t('The file must be valid YAML, and have exactly one ClusterConfiguration.'));
	}
	return { document, file, cluster };
}

export interface PreparedEdits {
	readonly edits: readonly TextEdit[];
	/** The errors that the file has only after them. */
	readonly errors: readonly Finding[];
}

/** Throws `ExpectedError` if the fix cannot be written without a loss. */
export async function prepareEdits({ document, file }: KubeadmDocument, fix: Fix): Promise<PreparedEdits> {
	const options = lintOptions(document.uri);
	const guarded = guardedEdits(fix, file, options) ?? {
		refusal: t('The flags cannot be added without changing other parts of this file. Add them by hand.'),
	};
	if ('refusal' in guarded) {
		throw new ExpectedError(guarded.refusal);
	}
	const unsafe = await whyUnsafeToSave(document);
	if (unsafe !== undefined) {
		throw new ExpectedError(unsafe);
	}
	return { edits: guarded.edits, errors: addedErrors([changeOf(file, guarded.edits)], options) };
}

/** Shows the document at its first change, and does not save it. */
export async function applyAndShow({ document, file }: KubeadmDocument, edits: readonly TextEdit[]): Promise<void> {
	const start = document.positionAt(edits[0]?.start ?? 0);
	if (document.getText() !== file.source.text || !(await workspace.applyEdit(editOf(document, edits)))) {
		throw new ExpectedError(t('The file was not changed: it is read-only or keeps changing.'));
	}
	await window.showTextDocument(document, { selection: new Range(start, start) });
}
