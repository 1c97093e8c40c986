import { Disposable, ViewColumn, window, type WebviewPanel } from 'vscode';
import type { Html } from '../../report/page/html.ts';
import type { App } from '../app.ts';
import type { SessionRun } from '../session.ts';
import type { ClusterPage } from './page-panel.ts';

const viewType = 'quorum.cluster';

/** Open pages by cluster key, one per cluster. */
const pages = new Map<string, ClusterPage>();
/** By cluster key, then by name. They outlive a page. */
const parts = new Map<string, Map<string, Html>>();

/** Restores the pages of the last window, without connecting. */
export function registerClusterPages(app: App): Disposable {
	const deserializeWebviewPanel = async (panel: WebviewPanel, state: unknown) => {
		const { key } = Object(state) as { readonly key?: unknown };
		const { ClusterPage, optionsOf } = await import('./page-panel.ts');
		// An opened file is not restored, and a connection can have been removed.
		const cluster = typeof key === 'string' ? await app.clusters.find(key) : undefined;
		if (!cluster || pages.has(cluster.key)) {
			panel.dispose();
			return;
		}
		panel.webview.options = optionsOf(app);
		await new ClusterPage(app, cluster.key, panel, { pages, parts }).load();
	};
	return Disposable.from(
		window.registerWebviewPanelSerializer(viewType, { deserializeWebviewPanel }),
		app.clusters.onDidRename(({ from, to }) => {
			parts.delete(from.key);
			pages.get(from.key)?.moveTo(to.key);
		}),
		app.clusters.onDidForget(key => {
			parts.delete(key);
			pages.get(key)?.update();
		}),
	);
}

/** Shows the page of a cluster, which follows its state. It polls only if the user has connected or diagnosed. */
export async function showClusterPage(app: App, of: string | SessionRun, preserveFocus = false): Promise<WebviewPanel> {
	const key = typeof of === 'string' ? of : of.source.key;
	const { ClusterPage, optionsOf } = await import('./page-panel.ts');
	const open = pages.get(key);
	if (open) {
		open.panel.reveal(undefined, preserveFocus);
		return open.panel;
	}
	const name = app.clusters.stateOf(key).shown?.source.name ?? 'etcd';
	const where = { viewColumn: ViewColumn.Active, preserveFocus };
	const panel = window.createWebviewPanel(viewType, name, where, optionsOf(app));
	await new ClusterPage(app, key, panel, { pages, parts }).load();
	return panel;
}

/** Shows the page of a cluster at one of its elements, such as a card. */
export async function revealOnPage(app: App, key: string, elementId: string): Promise<void> {
	await showClusterPage(app, key);
	pages.get(key)?.reveal(elementId);
}

export function isPageVisible(key: string): boolean {
	return pages.get(key)?.panel.visible ?? false;
}

/** Shows markup below the headline of a cluster's page, or removes it. */
export function setPagePart(key: string, name: string, part: Html | undefined): void {
	const own = parts.get(key) ?? new Map<string, Html>();
	parts.set(key, own);
	if (part) {
		own.set(name, part);
	} else {
		own.delete(name);
	}
	pages.get(key)?.update();
}
