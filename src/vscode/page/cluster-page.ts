import { Disposable, Uri, ViewColumn, window, type WebviewOptions, type WebviewPanel } from 'vscode';
import type { Html } from '../../report/page/html.ts';
import type { PageContent } from '../../report/page/page-update.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { pageCommands } from './command-link.ts';
import type { Ending } from '../emitter.ts';
import type { SessionRun } from '../session.ts';

const viewType = 'quorum.cluster';

/** Open pages by cluster key, one per cluster. */
const pages = new Map<string, ClusterPage>();
/** By cluster key, then by name. They outlive a page. */
const parts = new Map<string, Map<string, Html>>();

/** Restores the pages of the last window, without connecting. */
export function registerClusterPages(app: App): Disposable {
	const deserializeWebviewPanel = async (panel: WebviewPanel, state: unknown) => {
		const { key } = Object(state) as { readonly key?: unknown };
		// An opened file is not restored, and a connection can have been removed.
		const cluster = typeof key === 'string' ? await app.clusters.find(key) : undefined;
		if (!cluster || pages.has(cluster.key)) {
			panel.dispose();
			return;
		}
		panel.webview.options = optionsOf(app);
		await new ClusterPage(app, cluster.key, panel).load();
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
	const open = pages.get(key);
	if (open) {
		open.panel.reveal(undefined, preserveFocus);
		return open.panel;
	}
	const name = app.clusters.stateOf(key).shown?.source.name ?? 'etcd';
	const where = { viewColumn: ViewColumn.Active, preserveFocus };
	const page = new ClusterPage(app, key, window.createWebviewPanel(viewType, name, where, optionsOf(app)));
	await page.load();
	return page.panel;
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

function optionsOf({ extensionUri }: App): WebviewOptions {
	return {
		enableScripts: true,
		enableCommandUris: Object.values(pageCommands),
		localResourceRoots: [Uri.joinPath(extensionUri, 'dist')],
	};
}

class ClusterPage {
	readonly panel: WebviewPanel;
	readonly #app: App;
	#key: string;
	#cluster: Cluster | undefined;
	#content: typeof import('./cluster-page-content.ts') | undefined;
	#watching: Ending | undefined;
	/** What the page has got since it was loaded. */
	#sent: PageContent | undefined;
	/** Whether the script of the page runs. VS Code ends it while the page is hidden. */
	#isReady = false;
	#toReveal: string | undefined;
	#isDisposed = false;

	constructor(app: App, key: string, panel: WebviewPanel) {
		this.#app = app;
		this.#key = key;
		this.panel = panel;
		pages.set(key, this);
		const listening = Disposable.from(
			app.clusters.onDidChange(changed =>
				changed === undefined ? this.#reload() : changed === this.#key && this.update(),
			),
			panel.onDidChangeViewState(() => this.#watch()),
			panel.webview.onDidReceiveMessage(() => {
				this.#sent = undefined;
				this.#isReady = true;
				this.update();
			}),
		);
		panel.onDidDispose(() => {
			this.#isDisposed = true;
			listening.dispose();
			this.#watching?.dispose();
			pages.delete(this.#key);
		});
	}

	async load(): Promise<void> {
		const [content, cluster] = await Promise.all([
			import('./cluster-page-content.ts'),
			this.#app.clusters.find(this.#key),
		]);
		if (this.#isDisposed) {
			return;
		}
		const isFirst = !this.#content;
		this.#content = content;
		this.#cluster = cluster;
		if (cluster) {
			this.panel.title = cluster.name;
		}
		if (isFirst) {
			const { webview } = this.panel;
			const src = webview.asWebviewUri(Uri.joinPath(this.#app.extensionUri, 'dist', 'webview-cluster.js')).toString();
			// Empty, because VS Code loads this text again each time the page is shown: old state must not flash up.
			webview.html = content.documentOf(this.panel.title, { html: '' }, { src, nonce: crypto.randomUUID() });
		}
		this.#watch();
		this.update();
	}

	moveTo(key: string): void {
		this.#watching?.dispose();
		this.#watching = undefined;
		pages.delete(this.#key);
		pages.set(key, this);
		this.#key = key;
	}

	reveal(elementId: string): void {
		this.#toReveal = elementId;
		this.update();
	}

	update(): void {
		if (this.#content && this.panel.visible) {
			const own = [...(parts.get(this.#key)?.values() ?? [])];
			const body = this.#content.bodyOf(this.#app, this.#key, this.#cluster, own).html;
			const now = { body, trends: this.#app.clusters.stateOf(this.#key).trends };
			const update = this.#content.findUpdate(this.#sent, now);
			this.#sent = now;
			if (update) {
				void this.panel.webview.postMessage(update);
			}
			if (this.#isReady && this.#toReveal !== undefined) {
				void this.panel.webview.postMessage({ reveal: this.#toReveal });
				this.#toReveal = undefined;
			}
		}
	}

	#reload(): void {
		this.load().catch(error => this.#app.log.failure(error));
	}

	#watch(): void {
		if (this.panel.visible) {
			this.#watching ??= this.#app.clusters.watch(this.#key);
		} else {
			this.#isReady = false;
			this.#watching?.dispose();
			this.#watching = undefined;
		}
	}
}
