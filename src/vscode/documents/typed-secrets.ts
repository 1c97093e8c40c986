import { commands, window, workspace, type Disposable, type TextDocument } from 'vscode';

/**
 * VS Code writes all unsaved text to the disk after a second, to restore it after a crash. So a document with a typed secret is
 * saved at once, to a file system of Quorum that does not store the secret. As with Auto Save, no plan is created.
 */
export function saveTypedSecrets(scheme: string, hasTypedSecret: (document: TextDocument) => boolean): Disposable {
	return workspace.onDidChangeTextDocument(async ({ document }) => {
		// The command saves the active editor. Unlike `document.save`, it does not format the line that is being typed.
		const isActive = document === window.activeTextEditor?.document;
		if (document.uri.scheme === scheme && isActive && document.isDirty && hasTypedSecret(document)) {
			await commands.executeCommand('workbench.action.files.saveWithoutFormatting');
		}
	});
}
