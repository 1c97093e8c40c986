import { TabInputText, window, workspace, type Uri } from 'vscode';
import { changeInWords, valueInWords } from '../../keys/live-keys-in-words.ts';
import type { WatchHost } from '../../keys/live-keys.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { clockTime } from '../ui/time.ts';
import type { KeyTarget } from './keys-of.ts';

/** The newest changes of a watched key. */
const maxChanges = 1000;
const watched = new Map<string, string[]>();
/** The watches of open values, by their URI. */
const followed = new Map<string, AbortController>();
/** A key can change many times a second. */
const refreshMs = 500;

/** Reads the value each time; never connects. */
export async function renderKey(app: App, query: string): Promise<string | undefined> {
	const target: unknown = JSON.parse(query);
	const [cluster, name] = isObject(target) ? [String(target['cluster']), String(target['name'])] : ['', ''];
	const saved = await app.connections.find(cluster);
	const keys = saved && app.openKeys.of(saved);
	const found = await keys?.value(bytesOf(name));
	if (!found) {
		return keys && t('There is no key {0}.', printable(bytesOf(name)));
	}
	const { about, text } = valueInWords(found);
	return [...about.map(line => `# ${line}`), text].join('\n');
}

export function renderWatch(query: string): string | undefined {
	return watched.get(query)?.join('\n');
}

/** Shows the value, and follows its changes until the tab is closed. */
export async function showKeyOf(app: App, { saved, keys, name }: KeyTarget): Promise<Uri> {
	const uri = documentUri('key', `${titleOf(name)}.yaml`, JSON.stringify({ cluster: saved.key, name }));
	await open(app, uri);
	followed.get(String(uri))?.abort();
	const stop = abortOnClose(uri);
	followed.set(String(uri), stop);
	stop.signal.addEventListener('abort', () => followed.delete(String(uri)));
	let timer: NodeJS.Timeout | undefined;
	const refresh = (): void => {
		timer ??= setTimeout(() => {
			timer = undefined;
			app.documents.refresh(uri);
		}, refreshMs);
	};
	await keys.watch(name, false, { onChange: refresh, onState: refresh, onEnd: refresh }, stop.signal).then(
		// It can have changed before the watch began.
		refresh,
		(error: unknown) => app.log.failure(error),
	);
	return uri;
}

/** Aborted when the tab of a document is closed. */
function abortOnClose(uri: Uri): AbortController {
	const stop = new AbortController();
	const closing = window.tabGroups.onDidChangeTabs(({ closed }) => {
		if (closed.some(({ input }) => input instanceof TabInputText && String(input.uri) === String(uri))) {
			stop.abort();
		}
	});
	stop.signal.addEventListener('abort', () => closing.dispose());
	return stop;
}

/** Shows the changes, the newest first, until the tab is closed. */
export async function watchKeyOf(app: App, { saved, keys, name, isPrefix }: KeyTarget): Promise<Uri> {
	const id = JSON.stringify({ cluster: saved.key, name, at: Date.now() });
	const uri = documentUri('watch', t('Changes of {0}', titleOf(name)), id);
	const head = t(
		'# Changes of {0} with their time of arrival, the newest first. Close this tab to stop watching.',
		printable(bytesOf(name)),
	);
	const lines: string[] = [];
	const add = (...more: readonly string[]) => {
		lines.unshift(...more);
		lines.splice(maxChanges);
		watched.set(id, [head, ...lines]);
		app.documents.refresh(uri);
	};
	const stop = abortOnClose(uri);
	stop.signal.addEventListener('abort', () => watched.delete(id));
	// etcd stores no times.
	const now = () => clockTime(Date.now());
	const host: WatchHost = {
		onChange(change) {
			const [what, ...fields] = changeInWords(change);
			add(`${now()}  ${what}`, ...fields);
		},
		onState: problem => add(`# ${now()}  ${problem ?? t('Connected again. The watch continues where it stopped.')}`),
		onEnd: reason => add(`# ${now()}  ${t('The watch has ended: {0}', reason)}`),
	};
	add();
	try {
		await keys.watch(name, isPrefix, host, stop.signal);
	} catch (error) {
		stop.abort();
		throw error;
	}
	return open(app, uri);
}

function titleOf(name: string): string {
	return printable(bytesOf(name.replace(/^\/|\/$/g, '')));
}

async function open(app: App, uri: Uri): Promise<Uri> {
	app.documents.refresh(uri);
	await window.showTextDocument(await workspace.openTextDocument(uri), { preview: false });
	return uri;
}
