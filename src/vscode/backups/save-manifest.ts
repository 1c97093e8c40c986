import { homedir } from 'node:os';
import { Uri, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { DeletionRow } from './backup-node.ts';
import { writeUri } from '../write-uri.ts';

/** Saves a deleted object of a backup as YAML for kubectl, in a file that only its owner can read. */
export async function saveManifest(app: App, row?: unknown): Promise<Uri | undefined> {
	// Only rows of deleted objects have these properties.
	const { backupKey, deletion: shown } = Object(row) as Partial<DeletionRow>;
	const cluster = app.backups.find(backupKey);
	const deletions = await cluster?.deletions();
	const deletion = deletions?.found.find(each => each.label === shown?.label && each.revision === shown.revision);
	if (!cluster || !deletions || !deletion?.candidate) {
		throw new ExpectedError(t('Select an object below "Deleted objects" of an open backup.'));
	}
	const isSecret = deletion.candidate.object.kind === 'Secret';
	if (isSecret && !(await confirmSecret(deletion.label))) {
		return undefined;
	}
	const [{ manifestOfOne }, { comments }] = await Promise.all([
		import('../../backup/node/manifest-of-one.ts'),
		import('../../backup/node/manifests.ts'),
	]);
	const { yaml, warnings, instructions } = manifestOfOne(deletions, deletion, isSecret);
	if (yaml === '') {
		throw new ExpectedError(warnings.join(' '));
	}
	// A workspace is often a Git repository, where a Secret could be committed.
	const folder = (isSecret ? undefined : workspace.workspaceFolders?.[0]?.uri) ?? Uri.file(homedir());
	const uri = await window.showSaveDialog({
		title: t('Save the manifest of {0}', deletion.label),
		defaultUri: Uri.joinPath(folder, `${deletion.label.toLowerCase().replace(/[^\w.-]+/g, '-')}.yaml`),
	});
	if (!uri) {
		return undefined;
	}
	if (uri.fsPath === cluster.backup.path) {
		throw new ExpectedError(t('{0} is the backup itself. Select another file.', uri.fsPath));
	}
	if (isSecret && uri.scheme !== 'file') {
		throw new ExpectedError(
			t('Quorum cannot restrict access to this file. Select a folder on the host of the backup.'),
		);
	}
	await writeUri(uri, `${comments(instructions)}${yaml}`, { isPrivate: true });
	if (isSecret) {
		void window.showInformationMessage(t('Saved {0}. Delete the file after you have applied it.', uri.fsPath));
	} else {
		await window.showTextDocument(uri);
	}
	return uri;
}

async function confirmSecret(label: string): Promise<boolean> {
	const save = t('Save with Values…');
	const detail = t('The values are not encrypted in the file. Do not commit or share it.');
	return (await window.showWarningMessage(t('Save the values of {0}?', label), { modal: true, detail }, save)) === save;
}
