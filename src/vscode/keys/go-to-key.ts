import { window, type QuickPickItem, type Uri } from 'vscode';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { searchRoots, type KeyRoot } from '../../keys/key-roots.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import type { App } from '../app.ts';
import { showKeyOf } from './key-document.ts';
import { encodeName, openKeysAt } from './keys-of.ts';

/** Quorum default. */
const maxShown = 100;
/** Pause after the last keystroke. */
const settleMs = 200;

interface Item extends QuickPickItem {
	readonly name: string;
}

/** Searches the keys by their beginning, and shows the chosen one. Reads no values. */
export async function goToKey(app: App, node?: unknown): Promise<Uri | undefined> {
	const place = await openKeysAt(app, node);
	const name = place && (await pickKey(place.keys, app.openKeys.rootsOf(place.keys), place.prefix));
	return place && name !== undefined ? showKeyOf(app, { ...place, name, isPrefix: false }) : undefined;
}

function pickKey(keys: LiveKeys, roots: readonly KeyRoot[], prefix: string): Promise<string | undefined> {
	const box = Object.assign(window.createQuickPick<Item>(), {
		title: t('Go to Key'),
		placeholder: t('The beginning of a key'),
		value: prefix,
		ignoreFocusOut: true,
	});
	let timer: NodeJS.Timeout | undefined;
	let isOpen = true;
	const search = async (typed: string): Promise<void> => {
		box.busy = true;
		const { items, title } = await findItems(keys, roots, typed);
		if (isOpen && box.value === typed) {
			Object.assign(box, { items, title, busy: false });
		}
	};
	return new Promise(resolve => {
		box.onDidChangeValue(typed => {
			// Enter must not open a key of the search before.
			box.items = box.items.filter(({ name }) => name.startsWith(encodeName(typed)));
			clearTimeout(timer);
			timer = setTimeout(() => void search(typed), settleMs);
		});
		box.onDidAccept(() => {
			if (box.selectedItems[0]) {
				resolve(box.selectedItems[0].name);
				box.hide();
			}
		});
		box.onDidHide(() => {
			isOpen = false;
			clearTimeout(timer);
			box.dispose();
			resolve(undefined);
		});
		box.show();
		void search(prefix);
	});
}

async function findItems(
	keys: LiveKeys,
	roots: readonly KeyRoot[],
	typed: string,
): Promise<{ items: Item[]; title: string }> {
	try {
		const { names, count } = await searchRoots(keys, roots, encodeName(typed), maxShown);
		// VS Code reads `$(name)` as an icon.
		const items = names.map(name => ({
			name,
			label: printable(bytesOf(name)).replaceAll('$(', '\\$('),
			alwaysShow: true,
		}));
		const title =
			count > names.length
				? t('The first {0} of {1} keys. Type more to narrow the search.', names.length, count)
				: count === 0
					? t('No key starts with this text.')
					: t('Go to Key');
		return { items, title };
	} catch (error) {
		return { items: [], title: messageOf(error) };
	}
}
