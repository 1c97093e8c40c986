import type { CustomDocument, CustomReadonlyEditorProvider, Uri, WebviewPanel } from 'vscode';
import type { App } from '../app.ts';

export const timelineEditor = 'quorum.timeline';

/** Shows a recording as a timeline, judged by the current checks. Does not connect to clusters. */
export class TimelineEditor implements CustomReadonlyEditorProvider {
	readonly #app: App;

	constructor(app: App) {
		this.#app = app;
	}

	openCustomDocument(uri: Uri): CustomDocument {
		return { uri, dispose: () => undefined };
	}

	async resolveCustomEditor({ uri }: CustomDocument, { webview }: WebviewPanel): Promise<void> {
		await (await import('./show-timeline.ts')).showTimeline(this.#app, uri, webview);
	}
}
