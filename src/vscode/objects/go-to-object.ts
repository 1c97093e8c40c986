import { ThemeIcon, window, type QuickPickItem, type Uri } from 'vscode';
import { ObjectIndex, type IndexedObject } from '../../app/browse/object-index.ts';
import { joinWords } from '../../app/browse/rows.ts';
import { t } from '../../base/localize.ts';
import { withDeadline } from '../../base/node/with-deadline.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { objectLabel } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { showObject } from '../kubernetes/show-object.ts';
import { findClusterTree } from '../tree/views.ts';
import { chooseCluster } from '../ui/choose-cluster.ts';
import { demandCluster, openObjects, readWithProgress } from './read-cluster.ts';

const maxShown = 50;
const readMs = 120_000;
/** While names arrive, the list is not replaced more often. */
const refillMs = 300;

/** Finds an object of any kind by a part of its name, opens it, and selects its row. */
export async function goToObject(app: App, from?: unknown): Promise<Uri | undefined> {
	const chosen = await chooseCluster(app, from ?? (await findOnlyOpen(app)));
	const cluster = chosen && (await demandCluster(app, chosen.key));
	const opened = cluster && (await readWithProgress(t('Reading {0}', cluster.name), () => openObjects(app, cluster)));
	const found = cluster && opened && (await pickObject(app, cluster, opened));
	if (!cluster || !found) {
		return undefined;
	}
	const { object, resource } = found;
	const uri = await showObject(app, cluster.key, object);
	await findClusterTree()?.reveal(cluster.key, [
		'namespaces',
		object.namespace ?? 'no namespace',
		resource,
		object.name,
	]);
	return uri;
}

async function findOnlyOpen({ clusters, kubernetes }: App): Promise<string | undefined> {
	const open = (await clusters.all()).filter(
		({ key, access }) => access.kind === 'backup' || access.kind === 'bundle' || kubernetes.known(key)?.opened(),
	);
	return open.length === 1 ? open[0]?.key : undefined;
}

interface Item extends QuickPickItem {
	readonly found: IndexedObject;
}

async function pickObject(
	{ workspaceState, log }: App,
	{ key, name, access }: Cluster,
	opened: ReadableCluster,
): Promise<IndexedObject | undefined> {
	const index = new ObjectIndex();
	const picker = Object.assign(window.createQuickPick<Item>(), {
		placeholder: t('Type a part of a name. Add a namespace or a kind to narrow it down.'),
		ignoreFocusOut: true,
		busy: true,
	});
	let pins = workspaceState.get<IndexedObject[]>(`pins.${key}`, []);
	let timer: NodeJS.Timeout | undefined;
	const fill = (): void => {
		const { found, total } = index.search(picker.value, maxShown);
		const shown = picker.value === '' ? [...pins, ...found.filter(each => !includes(pins, each))] : found;
		const gaps = index.incomplete.size;
		picker.title = joinWords(
			name,
			t('{0} of {1} objects', found.length, total),
			gaps > 0 && t('kinds not fully read: {0}', gaps),
		);
		picker.items = shown.map(each => createItem(each, includes(pins, each)));
	};
	const refill = (): void => {
		timer = undefined;
		// The user may be about to press Enter on a row further down.
		const active = picker.activeItems.filter(item => item !== picker.items[0]).map(({ found }) => found);
		fill();
		if (active.length > 0) {
			picker.activeItems = picker.items.filter(({ found }) => includes(active, found));
		}
	};
	const closed = new AbortController();
	const refillSoon = (): void => {
		timer ??= closed.signal.aborted ? undefined : setTimeout(refill, refillMs);
	};
	picker.onDidChangeValue(fill);
	picker.onDidTriggerItemButton(({ item: { found } }) => {
		pins = includes(pins, found) ? pins.filter(each => !includes([found], each)) : [...pins, found];
		workspaceState.update(`pins.${key}`, pins).then(undefined, (error: unknown) => log.failure(error));
		refill();
	});
	const namespace = (access.kind === 'context' && access.entry.context.namespace) || 'default';
	try {
		return await new Promise((resolve, reject) => {
			picker.onDidAccept(() => picker.selectedItems[0] && resolve(picker.selectedItems[0].found));
			picker.onDidHide(() => resolve(undefined));
			fill();
			picker.show();
			withDeadline(readMs, [closed.signal], signal => index.read(opened, namespace, refillSoon, signal)).then(() => {
				picker.busy = false;
				refillSoon();
			}, reject);
		});
	} finally {
		closed.abort();
		clearTimeout(timer);
		picker.dispose();
	}
}

function includes(all: readonly IndexedObject[], { resource, object }: IndexedObject): boolean {
	return all.some(each => each.resource === resource && objectLabel(each.object) === objectLabel(object));
}

function createItem({ object, resource }: IndexedObject, isPinned: boolean): Item {
	return {
		// A name must not become an icon.
		label: object.name.replaceAll('$(', '\\$('),
		description: joinWords(object.kind, object.namespace),
		alwaysShow: true,
		buttons: [{ iconPath: new ThemeIcon(isPinned ? 'pinned' : 'pin'), tooltip: isPinned ? t('Unpin') : t('Pin') }],
		found: { object, resource },
	};
}
