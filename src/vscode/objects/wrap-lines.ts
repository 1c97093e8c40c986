import { commands, window, workspace, type TextDocument } from 'vscode';

const wrapped = new WeakSet<TextDocument>();

/** For a log that has ended: its error is at the end of a long line. VS Code has only a toggle, which lasts as long as the document. */
export async function wrapLines(document: TextDocument): Promise<void> {
	const editor = window.activeTextEditor;
	const isOff = workspace.getConfiguration('editor', document).get('wordWrap') === 'off';
	if (isOff && editor?.document === document && !wrapped.has(document)) {
		wrapped.add(document);
		await commands.executeCommand('editor.action.toggleWordWrap');
		editor.revealRange(editor.selection);
	}
}
