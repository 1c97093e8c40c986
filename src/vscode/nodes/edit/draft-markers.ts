import { Disposable, languages, Range, workspace, type Diagnostic, type TextDocument, type Uri } from 'vscode';
import type { App } from '../../app.ts';
import { findMarked, passOnFindings } from '../../findings/live-markers.ts';
import { fileUriOf } from '../host-document.ts';
import { findDiagnosed } from './diagnosed-file.ts';
import type { NodeDraft } from './draft-store.ts';
import { documentOf, uriOf, type NodeDrafts } from './node-drafts.ts';

/** Repeats the markers of the diagnosis in each open draft, on the lines that the user has not changed. */
export function showDraftMarkers(app: App, drafts: NodeDrafts): Disposable {
	const collection = languages.createDiagnosticCollection('quorum-node-files');
	const shown = new Map<string, string>();
	const update = (): void => {
		for (const draft of drafts.all()) {
			const document = documentOf(draft);
			const markers = document && !document.isClosed ? copyMarkers(app, draft, document) : [];
			const look = JSON.stringify(markers.map(({ range, message }) => [range, message]));
			// New markers make VS Code cancel a request for quick fixes.
			if (look === (shown.get(draft.id) ?? '[]')) {
				passOnFindings(markers, collection.get(uriOf(draft)) ?? []);
			} else {
				shown.set(draft.id, look);
				collection.set(uriOf(draft), markers);
			}
		}
	};
	const onDocument = ({ uri }: { readonly uri: Uri }): unknown => drafts.at(uri) && update();
	return Disposable.from(
		collection,
		languages.onDidChangeDiagnostics(update),
		workspace.onDidOpenTextDocument(onDocument),
		workspace.onDidCloseTextDocument(onDocument),
		workspace.onDidChangeTextDocument(({ document }) => onDocument(document)),
	);
}

/** Lint marks the errors of the file itself. */
function copyMarkers(app: App, draft: NodeDraft, document: TextDocument): Diagnostic[] {
	const diagnosed = findDiagnosed(app, document, draft);
	const source = diagnosed && fileUriOf(diagnosed.run, diagnosed.name);
	return (source ? languages.getDiagnostics(source) : []).flatMap(marker => {
		const isLive = findMarked(marker)?.findings[0].check.startsWith('config/') === false;
		const line = isLive ? diagnosed?.follow(marker.range.start.line + 1) : undefined;
		if (line === undefined) {
			return [];
		}
		const { range, firstNonWhitespaceCharacterIndex: start } = document.lineAt(line - 1);
		const copy = { ...marker, range: new Range(range.start.with({ character: start }), range.end) };
		passOnFindings([marker], [copy]);
		return [copy];
	});
}
