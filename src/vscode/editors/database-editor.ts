import type { Uri, CustomDocument, CustomReadonlyEditorProvider, WebviewPanel } from 'vscode';
import type { DatabaseAsks } from '../../storage/analysis/database-screen.ts';
import type { App } from '../app.ts';
import { openWith } from './open-with.ts';
import { showScreen } from './screen-panel.ts';

export const databaseEditor = 'quorum.etcdDatabase';

/** Read-only editor for etcd databases, with one reader per tab. */
export class DatabaseEditor implements CustomReadonlyEditorProvider {
	readonly #app: App;
	readonly #documents = new Map<string, string>();

	constructor(app: App) {
		this.#app = app;
		app.documents.register('value', async key => this.#documents.get(key));
	}

	openCustomDocument(uri: Uri): CustomDocument {
		return { uri, dispose: () => undefined };
	}

	async resolveCustomEditor({ uri }: CustomDocument, panel: WebviewPanel): Promise<void> {
		const closing = new AbortController();
		const opened = import('./browse-database.ts').then(({ browseDatabase }) => browseDatabase(uri, closing.signal));
		let reading = new AbortController();
		panel.onDidDispose(async () => {
			closing.abort();
			reading.abort();
			(await opened.catch(() => undefined))?.close();
		});
		const progress = showScreen<DatabaseAsks>(this.#app, panel, 'database', {
			overview: async () => (await opened).overview(),
			changes: async ({ before }) => (await opened).changes(before),
			read: async question => {
				reading.abort();
				reading = new AbortController();
				return (await opened).read(reading.signal, share => progress(share), question);
			},
			rows: async ({ prefix, from }) => (await opened).rows(prefix, from),
			key: async ({ key }) => (await opened).key(key),
			value: async ({ change, reveal }) => (await opened).value(change, reveal),
			cancel: () => reading.abort() as undefined,
			again: async () => (await opened).again() as undefined,
			openDefault: () => openWith(uri, 'default'),
			openValue: async ({ change, reveal }) =>
				(await import('./browse-database.ts')).openValue(
					this.#app,
					this.#documents,
					uri,
					(await opened).value(change, reveal),
				),
		});
	}
}
