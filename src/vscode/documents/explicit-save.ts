import { Disposable, TextDocumentSaveReason, workspace, type TextDocument, type Uri } from 'vscode';

/** Listens for the saves that the user asks for. Auto Save is none. */
export function onDidSaveExplicitly(scheme: string, listener: (uri: Uri) => unknown): Disposable {
	const explicit = new WeakSet<TextDocument>();
	return Disposable.from(
		workspace.onWillSaveTextDocument(({ document, reason }) => {
			if (document.uri.scheme === scheme && reason === TextDocumentSaveReason.Manual) {
				explicit.add(document);
			} else {
				explicit.delete(document);
			}
		}),
		workspace.onDidSaveTextDocument(document => {
			if (explicit.delete(document)) {
				listener(document.uri);
			}
		}),
	);
}
