import { Disposable, TreeItemCollapsibleState, type TreeItem, type TreeView } from 'vscode';
import { messageOf } from '../../base/errors.ts';
import type { App } from '../app.ts';
import type { Scope } from './cluster-rows.ts';
import { OpenRows } from './open-rows.ts';
import { isSameSection, type SectionWatches, type WatchingSection } from './section-watches.ts';
import { Tree, type ClusterRow, type TreeNode } from './tree-node.ts';

/** Ages are shown in minutes. */
const ageTickMs = 20_000;

/** Clusters with their live state. Redraws single clusters, because there can be thousands. */
export class ClusterTree extends Tree {
	readonly #app: App;
	readonly #scope: Scope;
	readonly #watches: SectionWatches;
	readonly #open: OpenRows;
	#view: TreeView<TreeNode> | undefined;
	#rows = new Map<string, ClusterRow>();
	/** What each row showed when it was last drawn. A redraw reads the keys again and can lose a click. */
	readonly #drawn = new Map<string, string>();
	/** Part of the ID of a row: VS Code expands a row by itself only if the ID is new. */
	readonly #openings = new Map<string, number>();
	/** The reasons for which rows were expanded; each one expands a row once. */
	readonly #reasons = new WeakSet<object>();
	readonly #diagnosing = new Set<string>();

	constructor(app: App, scope: Scope, watches: SectionWatches) {
		super(() => this.#roots(), []);
		this.#app = app;
		this.#scope = scope;
		this.#watches = watches;
		this.#open = new OpenRows(app.clusters, app.workspaceState.get(`expanded.${scope}`));
	}

	showIn(view: TreeView<TreeNode>): Disposable {
		const { clusters, kubernetes, openKeys } = this.#app;
		this.#view = view;
		this.#open.setVisible(view.visible);
		const timer = setInterval(() => this.#rows.forEach(row => this.#redrawChanged(row)), ageTickMs);
		return Disposable.from(
			view,
			clusters.onDidChange(key => this.#changed(key)),
			clusters.onDidRename(({ from, to }) => this.#open.has(from.key) && this.#expand(to.key)),
			kubernetes.onDidChange(key => key !== undefined && this.#redraw(key)),
			openKeys.onDidChange(() => this.#redraw()),
			view.onDidExpandElement(({ element }) => this.#expanded(element)),
			view.onDidCollapseElement(({ element }) => this.#collapsed(element)),
			view.onDidChangeVisibility(({ visible }) => {
				this.#open.setVisible(visible);
				this.#watches.release(this, () => !visible);
				this.#redraw();
			}),
			new Disposable(() => {
				clearInterval(timer);
				this.#open.setVisible(false);
			}),
		);
	}

	override getTreeItem(node: TreeNode): TreeItem {
		const item = node.item();
		if (isCluster(node)) {
			const { Expanded, Collapsed } = TreeItemCollapsibleState;
			item.id = `${node.key}/${this.#openings.get(node.key) ?? 0}`;
			item.collapsibleState = this.#open.has(node.key) ? Expanded : Collapsed;
			this.#drawn.set(node.key, node.summary());
		}
		return item;
	}

	override async getChildren(node?: TreeNode): Promise<TreeNode[]> {
		if (!node || !isSection(node)) {
			return super.getChildren(node);
		}
		if (this.#view?.visible && this.#open.has(node.cluster.key)) {
			this.#watches.hold(this, node);
		}
		const children = await super.getChildren(node);
		// It may have been collapsed in the meantime.
		this.#watches.endUnused(node);
		return children;
	}

	async #roots(): Promise<TreeNode[]> {
		try {
			const { listRows } = await import('./cluster-rows.ts');
			const { nodes, message } = await listRows(this.#app, this.#scope);
			this.#say(message);
			this.#rows = new Map(nodes.filter(isCluster).map(row => [row.key, row]));
			this.#open.setListed(this.#rows.keys());
			this.#watches.release(this, ({ cluster }) => !this.#rows.has(cluster.key));
			this.#rows.forEach(row => this.#expandForReason(row));
			return nodes;
		} catch (error) {
			// Shown in the view, because there is no command that could report the error.
			this.#say(messageOf(error));
			this.#app.log.failure(error);
			return [];
		}
	}

	#say(message: string): void {
		if (this.#view) {
			this.#view.message = message;
		}
	}

	#changed(key: string | undefined): void {
		if (key === undefined) {
			return this.#redraw();
		}
		const row = this.#rows.get(key);
		const { isDiagnosing } = this.#app.clusters.stateOf(key);
		const hasStarted = isDiagnosing && !this.#diagnosing.has(key);
		this.#diagnosing[isDiagnosing ? 'add' : 'delete'](key);
		if (hasStarted && this.#expand(key)) {
			this.#redraw();
		} else if (row) {
			this.#redrawChanged(row);
		}
	}

	#expandForReason(row: ClusterRow): void {
		const reason = row.reasonToOpen?.();
		if (reason && !this.#reasons.has(reason)) {
			this.#reasons.add(reason);
			this.#expand(row.key);
		}
	}

	/** Returns whether the row was collapsed. */
	#expand(key: string): boolean {
		if (this.#open.has(key)) {
			return false;
		}
		this.#openings.set(key, (this.#openings.get(key) ?? 0) + 1);
		this.#open.show(key);
		this.#remember();
		return true;
	}

	#expanded(node: TreeNode): void {
		if (isCluster(node)) {
			this.#open.expand(node.key);
			this.#remember();
		}
		// VS Code keeps the rows of a collapsed node, but their watches have ended.
		if (isCluster(node) || isSection(node)) {
			this.refresh(node);
		}
	}

	#collapsed(node: TreeNode): void {
		if (isCluster(node)) {
			this.#open.collapse(node.key);
			this.#watches.release(this, ({ cluster }) => cluster.key === node.key);
			this.#remember();
		} else if (isSection(node)) {
			this.#watches.release(this, shown => isSameSection(shown, node));
		}
	}

	#remember(): void {
		this.#app.workspaceState
			.update(`expanded.${this.#scope}`, this.#open.keys)
			.then(undefined, (error: unknown) => this.#app.log.failure(error));
	}

	#redrawChanged(row: ClusterRow): void {
		if (this.#view?.visible && this.#drawn.get(row.key) !== row.summary()) {
			this.refresh(row);
		}
	}

	#redraw(key?: string): void {
		const row = key === undefined ? undefined : this.#rows.get(key);
		if (this.#view?.visible && (key === undefined || row)) {
			this.refresh(row);
		}
	}
}

/** Checks properties instead of classes, which are loaded later. */
function isCluster(node: TreeNode): node is ClusterRow {
	return 'summary' in node;
}

function isSection(node: TreeNode): node is TreeNode & WatchingSection {
	return 'section' in node;
}
