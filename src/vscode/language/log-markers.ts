import { DiagnosticRelatedInformation, Location, type DiagnosticCollection, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import { logMarks } from '../../logs/log-marks.ts';
import { readRunSettings } from '../settings.ts';
import { createMarker } from './marker.ts';

/** Longer logs need the command line, which reads them in parts. */
const maxCharacters = 20 * 1024 * 1024;

/** Shows one problem for each kind of message in an etcd log. */
export function markLog(document: TextDocument, collection: DiagnosticCollection): void {
	if (document.isClosed) {
		return;
	}
	const { severity: wanted } = readRunSettings().checks;
	const found = logMarks(document.getText().slice(0, maxCharacters)).flatMap(
		({ line, repeats, check, severity, message }) => {
			const level = wanted[check] ?? severity;
			if (level === 'off') {
				return [];
			}
			const diagnostic = createMarker(document.lineAt(line).range, message, level, check);
			diagnostic.relatedInformation = repeats.map(
				repeat =>
					new DiagnosticRelatedInformation(
						new Location(document.uri, document.lineAt(repeat).range),
						t('Logged again'),
					),
			);
			return [diagnostic];
		},
	);
	collection.set(document.uri, found);
}
