import type { Uri, Webview } from 'vscode';
import { timelineOf } from '../../app/runs/timeline.ts';
import { timelinePage } from '../../report/page/timeline-page.ts';
import type { App } from '../app.ts';
import { diagnoseInEditor } from '../diagnosis/diagnose-in-editor.ts';
import { readRecordingText, recordingKey } from '../diagnosis/replay-recording.ts';
import { openManifests } from '../files/manifests.ts';

const showReport = 'quorum.replayRecording';

/** Uses the same files as the report that it links to, so that both name the same cause. */
export async function showTimeline(app: App, uri: Uri, webview: Webview): Promise<void> {
	const [text, manifests] = await Promise.all([readRecordingText(uri), openManifests(app, recordingKey(uri))]);
	const { report, collected } = await diagnoseInEditor(app, { kind: 'recording', text }, manifests);
	webview.options = { enableCommandUris: [showReport], localResourceRoots: [] };
	const link = `command:${showReport}?${encodeURIComponent(JSON.stringify([uri.toString()]))}`;
	webview.html = timelinePage(report, timelineOf(collected.facts, report), link);
}
