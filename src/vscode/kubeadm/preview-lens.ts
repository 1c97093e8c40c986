import { CodeLens, Range, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import { findControlPlaneStarts } from '../../config/editor/control-plane-starts.ts';
import type { ParsedFile } from '../../config/parse/index.ts';

export function listPreviewLenses(document: TextDocument, file: ParsedFile): CodeLens[] {
	const command = {
		title: t('Preview Control Plane'),
		command: 'quorum.previewControlPlane',
		arguments: [document.uri],
	};
	return findControlPlaneStarts(file).map(offset => {
		const position = document.positionAt(offset);
		return new CodeLens(new Range(position, position), command);
	});
}
