import {
	ProgressLocation,
	type Uri,
	window,
	type CustomDocument,
	type CustomReadonlyEditorProvider,
	type WebviewPanel,
} from 'vscode';
import type { DatabaseAsks, ShownValue } from '../../storage/analysis/database-screen.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { openWith } from './open-with.ts';
import { showScreen } from './screen-panel.ts';

export const databaseEditor = 'quorum.etcdDatabase';

/** Maximum number of values kept as documents; older ones are dropped. */
const maxDocuments = 50;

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
		const opened = open(uri, closing.signal);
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
			openValue: async ({ change, reveal }) => this.#openValue(uri, (await opened).value(change, reveal)),
		});
	}

	/** Not an untitled file, because VS Code would back up its secrets to disk. */
	async #openValue({ path }: Uri, value: ShownValue): Promise<undefined> {
		const { format, shown, text, lines } = value;
		const key = `${path}\n${shown}\n${lines.map(line => line.text).join()}`;
		this.#documents.delete(key);
		this.#documents.set(key, text);
		const [oldest] = this.#documents.size > maxDocuments ? this.#documents.keys() : [];
		if (oldest !== undefined) {
			this.#documents.delete(oldest);
		}
		const ending = format === 'yaml' || format === 'json' ? format : 'txt';
		const document = documentUri('value', `${shown.split('/').pop() ?? ''}.${ending}`, key);
		this.#app.documents.refresh(document);
		await window.showTextDocument(document, { preview: true });
		return undefined;
	}
}

async function open(uri: Uri, signal: AbortSignal) {
	if (uri.scheme !== 'file') {
		throw new ExpectedError(t('Only local files can be opened as an etcd database: {0}', uri.toString(true)));
	}
	const { DatabaseBrowser } = await import('../../storage/inspect/browse/database-browser.ts');
	const { openChoosing } = await import('../storage/choose-in-archive.ts');
	return window.withProgress({ location: ProgressLocation.Window, title: t('Reading {0}', uri.fsPath) }, () =>
		openChoosing(uri.fsPath, path => DatabaseBrowser.open(path, signal)),
	);
}
