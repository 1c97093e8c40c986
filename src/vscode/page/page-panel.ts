import { Disposable, Uri, type WebviewOptions, type WebviewPanel } from 'vscode';
import type { Html } from '../../report/page/html.ts';
import { findUpdate, type PageContent } from '../../report/page/page-update.ts';
import { documentOf } from '../../report/page/page.ts';
import type { App } from '../app.ts';
import { readLastChange } from '../changes/last-change.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { Ending } from '../emitter.ts';
import { bodyOf } from './cluster-page-content.ts';
import { pageCommands } from './command-link.ts';

/** What all pages share, by cluster key. */
export interface PageRegistry {
	readonly pages: Map<string, ClusterPage>;
	readonly parts: ReadonlyMap<string, ReadonlyMap<string, Html>>;
}

export function optionsOf({ extensionUri }: App): WebviewOptions {
	return {
		enableScripts: true,
		enableCommandUris: Object.values(pageCommands),
		localResourceRoots: [Uri.joinPath(extensionUri, 'dist')],
	};
}

/** An open page, which follows the state of its cluster. */
export class ClusterPage {
	readonly panel: WebviewPanel;
	readonly #app: App;
	readonly #registry: PageRegistry;
	#key: string;
	#cluster: Cluster | undefined;
	#isLoaded = false;
	#lastChange: Html | undefined;
	#watching: Ending | undefined;
	/** What the page has got since it was loaded. */
	#sent: PageContent | undefined;
	/** Whether the script of the page runs. VS Code ends it while the page is hidden. */
	#isReady = false;
	#toReveal: string | undefined;
	#isDisposed = false;

	constructor(app: App, key: string, panel: WebviewPanel, registry: PageRegistry) {
		this.#app = app;
		this.#registry = registry;
		this.#key = key;
		this.panel = panel;
		this.#registry.pages.set(key, this);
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
			this.#registry.pages.delete(this.#key);
		});
	}

	async load(): Promise<void> {
		const cluster = await this.#app.clusters.find(this.#key);
		if (this.#isDisposed) {
			return;
		}
		const isFirst = !this.#isLoaded;
		this.#isLoaded = true;
		this.#cluster = cluster;
		if (cluster) {
			this.panel.title = cluster.name;
		}
		if (isFirst) {
			const { webview } = this.panel;
			const src = webview.asWebviewUri(Uri.joinPath(this.#app.extensionUri, 'dist', 'webview-cluster.js')).toString();
			// Empty, because VS Code loads this text again each time the page is shown: old state must not flash up.
			webview.html = documentOf(this.panel.title, { html: '' }, { src, nonce: crypto.randomUUID() });
		}
		this.#watch();
		this.update();
		this.#showLastChange(cluster).catch(error => this.#app.log.failure(error));
	}

	/** The end of each plan loads the page again. */
	async #showLastChange(cluster: Cluster | undefined): Promise<void> {
		this.#lastChange = cluster && (await readLastChange(cluster));
		if (!this.#isDisposed) {
			this.update();
		}
	}

	moveTo(key: string): void {
		this.#watching?.dispose();
		this.#watching = undefined;
		this.#registry.pages.delete(this.#key);
		this.#registry.pages.set(key, this);
		this.#key = key;
	}

	reveal(elementId: string): void {
		this.#toReveal = elementId;
		this.update();
	}

	update(): void {
		if (this.#isLoaded && this.panel.visible) {
			const parts = this.#registry.parts.get(this.#key);
			// An open plan has its own button.
			const lastChange = this.#lastChange && !parts?.has('plan') ? [this.#lastChange] : [];
			const own = [...lastChange, ...(parts?.values() ?? [])];
			const body = bodyOf(this.#app, this.#key, this.#cluster, own).html;
			const now = { body, trends: this.#app.clusters.stateOf(this.#key).trends };
			const update = findUpdate(this.#sent, now);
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
