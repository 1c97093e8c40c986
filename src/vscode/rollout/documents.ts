import { homedir } from 'node:os';
import { FileSystemError, Uri, window, workspace, type TextDocument } from 'vscode';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { textOfUri } from '../read-uri.ts';

/** A new, empty document that is not on the disk. Saving puts it in the workspace, under a name that no file has. */
export async function openUntitled(stem: string): Promise<TextDocument> {
	const folder = workspace.workspaceFolders?.find(({ uri }) => uri.scheme === 'file')?.uri ?? Uri.file(homedir());
	for (let count = 1; ; count++) {
		const file = Uri.joinPath(folder, count === 1 ? `${stem}.yaml` : `${stem}-${count}.yaml`);
		const untitled = file.with({ scheme: 'untitled' });
		if (!findOpen(untitled) && !(await exists(file))) {
			return workspace.openTextDocument(untitled);
		}
	}
}

/** The document that a command was given, or else that of the active editor. Throws `ExpectedError`. */
export async function demandDocument(source: unknown): Promise<TextDocument> {
	const document = source instanceof Uri ? await reopen(source) : window.activeTextEditor?.document;
	if (!document) {
		throw new ExpectedError(t('Open the kubeadm file, and run the command there.'));
	}
	return document;
}

/** Opening an untitled document that was saved or closed would create an empty one. */
async function reopen(uri: Uri): Promise<TextDocument | undefined> {
	const isThere = uri.scheme !== 'untitled' && (await exists(uri));
	return findOpen(uri) ?? (isThere ? workspace.openTextDocument(uri) : undefined);
}

export function besideUri({ uri }: TextDocument, name: string): Uri {
	return Uri.joinPath(uri, '..', name);
}

/** The text of a file in the folder of a document, with its unsaved changes. Undefined if there is none. */
export async function readBeside(document: TextDocument, name: string): Promise<string | undefined> {
	const uri = besideUri(document, name);
	if (document.isUntitled || /[/\\]/.test(name) || !(await exists(uri))) {
		return undefined;
	}
	// This refuses a link, through which a repository could send any file of the user to the nodes.
	const saved = await textOfUri(uri);
	const open = findOpen(uri);
	return open?.isDirty ? open.getText() : saved;
}

export async function exists(uri: Uri): Promise<boolean> {
	try {
		await workspace.fs.stat(uri);
		return true;
	} catch (error) {
		if (error instanceof FileSystemError && error.code === 'FileNotFound') {
			return false;
		}
		throw new ExpectedError(t('Cannot read file {0}: {1}', workspace.asRelativePath(uri), messageOf(error)));
	}
}

function findOpen(uri: Uri): TextDocument | undefined {
	return workspace.textDocuments.find(each => each.uri.toString() === uri.toString());
}
