import type { CustomDocument, CustomReadonlyEditorProvider, Uri, WebviewPanel } from 'vscode';
import { readRunSettings } from '../settings.ts';

export const timelineEditor = 'quorum.timeline';

const showReport = 'quorum.replayRecording';

/** Shows a recording as a timeline, judged by the current checks. Does not connect to clusters. */
export class TimelineEditor implements CustomReadonlyEditorProvider {
	openCustomDocument(uri: Uri): CustomDocument {
		return { uri, dispose: () => undefined };
	}

	async resolveCustomEditor({ uri }: CustomDocument, { webview }: WebviewPanel): Promise<void> {
		const [{ readRecordingText }, { replay }, { timelineOf }, { timelinePage }] = await Promise.all([
			import('../diagnosis/replay-recording.ts'),
			import('../../app/runs/replay.ts'),
			import('../../app/runs/timeline.ts'),
			import('../../report/page/timeline-page.ts'),
		]);
		const { report, collected } = replay(await readRecordingText(uri), {
			settings: readRunSettings().checks,
			only: [],
		});
		webview.options = { enableCommandUris: [showReport], localResourceRoots: [] };
		const link = `command:${showReport}?${encodeURIComponent(JSON.stringify([uri.toString()]))}`;
		webview.html = timelinePage(report, timelineOf(collected.facts, report), link);
	}
}
