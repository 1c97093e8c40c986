import { Uri, window, workspace } from 'vscode';
import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { openRun } from './open-run.ts';
import { readUri } from '../read-uri.ts';

/** Runs the current checks on a recording; prompts for the file if it is missing. Does not connect to clusters. */
export async function replayRecording(app: App, file?: unknown): Promise<Report | undefined> {
	// A link in the timeline contains the URI as text.
	const uri = file instanceof Uri ? file : typeof file === 'string' ? Uri.parse(file) : await askFile();
	if (!uri) {
		return undefined;
	}
	const about = { key: recordingKey(uri), name: workspace.asRelativePath(uri), kind: 'recording' } as const;
	return openRun(app, about, { kind: 'recording', text: await readRecordingText(uri) });
}

/** Identifies the row of a recording, and what the user has said about its files. */
export function recordingKey(uri: Uri): string {
	return `recording:${uri.toString()}`;
}

async function askFile(): Promise<Uri | undefined> {
	const [chosen] =
		(await window.showOpenDialog({ title: t('Open Recording'), filters: { JSON: ['json', 'gz', 'zst', 'zip'] } })) ??
		[];
	return chosen;
}

export async function readRecordingText(uri: Uri): Promise<string> {
	const { textOfBytes } = await import('../../base/node/read-file.ts');
	return textOfBytes(await readUri(uri, { isNamed: true }), uri.fsPath);
}
