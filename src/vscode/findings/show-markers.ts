import { Uri, type Diagnostic, type DiagnosticCollection } from 'vscode';
import type { SessionRun } from '../session.ts';
import { counterPauseMs, withoutCounters } from '../ui/counters.ts';
import { markersOf, passOnFindings } from './live-markers.ts';

/**
 * Sets the markers of only those files in which they have changed. New markers make VS Code cancel a request for quick fixes,
 * even if they are the same as before.
 */
export async function showMarkers(
	collection: DiagnosticCollection,
	runs: readonly SessionRun[],
	isCovered: (uri: string, check: string) => boolean,
): Promise<void> {
	const markers = (await Promise.all(runs.map(run => markersOf(run, isCovered)))).flat();
	const byFile = Map.groupBy(markers, ({ uri }) => uri.toString());
	for (const [uri] of [...collection]) {
		if (!byFile.has(uri.toString())) {
			collection.delete(uri);
		}
	}
	for (const [file, inFile] of byFile) {
		const uri = Uri.parse(file);
		const shown = collection.get(uri) ?? [];
		const wanted = inFile.map(({ diagnostic }) => diagnostic);
		if (canStay(shown, wanted)) {
			passOnFindings(wanted, shown);
		} else {
			wanted.forEach(marker => setAt.set(marker, Date.now()));
			collection.set(uri, wanted);
		}
	}
}

const setAt = new WeakMap<Diagnostic, number>();

function canStay(shown: readonly Diagnostic[], wanted: readonly Diagnostic[]): boolean {
	const before = describeLook(shown);
	const now = describeLook(wanted);
	const isRecent = shown.every(marker => Date.now() - (setAt.get(marker) ?? 0) < counterPauseMs);
	return before === now || (isRecent && withoutCounters(before) === withoutCounters(now));
}

function describeLook(diagnostics: readonly Diagnostic[]): string {
	return JSON.stringify(
		diagnostics.map(({ range, message, severity, code, relatedInformation = [] }) => [
			range,
			message,
			severity,
			typeof code === 'object' ? code.value : code,
			relatedInformation.map(related => [related.message, related.location.uri.toString(), related.location.range]),
		]),
	);
}
