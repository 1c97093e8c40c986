import { window, workspace, type Disposable, type TextEditor, type Uri } from 'vscode';
import type { App } from '../../app.ts';
import { setContext } from '../../ui/context-keys.ts';
import { thisMachineKey } from '../this-machine.ts';

/** Whether a file configures the node on which this window runs. Starts no program, and loads nothing for a file of a project. */
export async function isOwnNodeFile(app: App, { scheme, path }: Uri): Promise<boolean> {
	const mayBe = /^\/(?:etc|lib|usr|var)\//.test(path) || app.session.latest(thisMachineKey) !== undefined;
	return (
		scheme === 'file' &&
		workspace.isTrusted &&
		mayBe &&
		(await import('./own-file-offer.ts')).configuresThisNode(app, path)
	);
}

/** Offers the plan when such a file is opened: with Auto Save, the first key already changes the node. */
export function watchOwnNodeFiles(app: App): Disposable {
	const look = async (editor: TextEditor | undefined): Promise<void> => {
		const uri = editor?.document.uri;
		const isOwn = uri !== undefined && (await isOwnNodeFile(app, uri));
		if (editor === window.activeTextEditor) {
			setContext('quorum.isOwnNodeFile', isOwn);
		}
		if (isOwn) {
			await (await import('./own-file-offer.ts')).offerPlan(uri);
		}
	};
	const onEditor = (editor: TextEditor | undefined): void => void look(editor).catch(error => app.log.bug(error));
	onEditor(window.activeTextEditor);
	return window.onDidChangeActiveTextEditor(onEditor);
}
