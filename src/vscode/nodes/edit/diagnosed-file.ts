import type { TextDocument } from 'vscode';
import type { App } from '../../app.ts';
import { parseHostUri } from '../host-document.ts';
import type { NodeDraft } from './draft-store.ts';
import { followLine } from './draft-text.ts';
import { findEditableFile, listEditableFiles, type EditableFile } from './editable-files.ts';
import { viewScheme } from './schemes.ts';

export interface DiagnosedFile extends EditableFile {
	/** Where a line of the diagnosis is in the document; undefined if it has changed. Lines start at 1. */
	follow(line: number): number | undefined;
}

/** The file of a present diagnosis that a document shows: as its view, as its draft, or as a file of this machine. */
export function findDiagnosed({ clusters }: App, document: TextDocument, draft?: NodeDraft): DiagnosedFile | undefined {
	const { uri } = document;
	if (uri.scheme === viewScheme) {
		const { key, name } = parseHostUri(uri);
		const found = findEditableFile(clusters.stateOf(key).shown, name);
		return found && { ...found, follow: line => line };
	}
	const found = draft
		? listEditableFiles(clusters.stateOf(draft.cluster).shown).find(
				({ machine, file }) => machine.name === draft.host && file.path === draft.path,
			)
		: clusters.runs().flatMap(run => (uri.scheme === 'file' && findEditableFile(run, uri.fsPath)) || [])[0];
	const follow = (diagnosed: string, line: number): number | undefined =>
		followLine(line, diagnosed, draft?.base ?? document.getText(), document.getText());
	return found && { ...found, follow: line => follow(found.file.text, line) };
}
