import assert from 'node:assert/strict';
import { commands, Range, type CodeAction, type TextDocument } from 'vscode';

/** Runs Fix All like a save does, and returns whether that changed the document. */
export async function fixAll(document: TextDocument): Promise<boolean> {
	const { uri, version } = document;
	const range = new Range(0, 0, 0, 0);
	const [action] = await commands.executeCommand<CodeAction[]>(
		'vscode.executeCodeActionProvider',
		uri,
		range,
		'source.fixAll.quorum',
	);
	assert.ok(action?.command);
	await commands.executeCommand(action.command.command, ...(action.command.arguments ?? []));
	return document.version !== version;
}
