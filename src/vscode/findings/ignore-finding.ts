import { Uri, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { findFinding } from './find-finding.ts';
import { ignoringEdit } from '../language/ignoring-edit.ts';
import { whyUnsafeToSave } from '../language/unsafe-to-save.ts';

/** Adds a comment above the line that causes a finding, so that the check is ignored there. */
export async function ignoreFinding(app: App, from?: unknown, key?: unknown): Promise<void> {
	const { run, finding } = await findFinding(app, from, key);
	const uri = run.files.get(finding.location?.file ?? '');
	if (!finding.location || uri === undefined) {
		throw new ExpectedError(t('No file contains the setting. Use the setting quorum.severity to disable the check.'));
	}
	const document = await workspace.openTextDocument(Uri.parse(uri));
	const line = finding.location.line - 1;
	const edit = ignoringEdit(document, line, finding.check);
	if (!edit) {
		throw new ExpectedError(
			t('This line cannot have a comment. Use the setting quorum.severity to disable the check.'),
		);
	}
	const reason = await whyUnsafeToSave(document);
	if (reason !== undefined) {
		throw new ExpectedError(reason);
	}
	await workspace.applyEdit(edit);
	await window.showTextDocument(document, { selection: document.lineAt(line).range });
}
