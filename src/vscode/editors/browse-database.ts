import { ProgressLocation, window, type Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ShownValue } from '../../storage/analysis/database-screen.ts';
import { DatabaseBrowser } from '../../storage/inspect/browse/database-browser.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { openChoosing } from '../storage/choose-in-archive.ts';

/** Maximum number of values kept as documents; older ones are dropped. */
const maxDocuments = 50;

export async function browseDatabase(uri: Uri, signal: AbortSignal): Promise<DatabaseBrowser> {
	if (uri.scheme !== 'file') {
		throw new ExpectedError(t('Only local files can be opened as an etcd database: {0}', uri.toString(true)));
	}
	return window.withProgress({ location: ProgressLocation.Window, title: t('Reading {0}', uri.fsPath) }, () =>
		openChoosing(uri.fsPath, path => DatabaseBrowser.open(path, signal)),
	);
}

/** Not an untitled file, because VS Code would back up its secrets to disk. */
export async function openValue(
	app: App,
	documents: Map<string, string>,
	{ path }: Uri,
	value: ShownValue,
): Promise<undefined> {
	const { format, shown, text, lines } = value;
	const key = `${path}\n${shown}\n${lines.map(line => line.text).join()}`;
	documents.delete(key);
	documents.set(key, text);
	const [oldest] = documents.size > maxDocuments ? documents.keys() : [];
	if (oldest !== undefined) {
		documents.delete(oldest);
	}
	const ending = format === 'yaml' || format === 'json' ? format : 'txt';
	const document = documentUri('value', `${shown.split('/').pop() ?? ''}.${ending}`, key);
	app.documents.refresh(document);
	await window.showTextDocument(document, { preview: true });
	return undefined;
}
