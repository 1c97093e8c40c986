import { Disposable, TreeItemCollapsibleState, type TreeItem, type TreeView } from 'vscode';
import { messageOf } from '../../base/errors.ts';
import type { App } from '../app.ts';
import type { Listing, Scope } from './cluster-rows.ts';
import { OpenRows } from './open-rows.ts';
import { Tree, type ClusterRow, type TreeNode } from './tree-node.ts';

/** Ages are shown in minutes. */
const ageTickMs = 20_000;

/** Clusters with their live state. Redraws single clusters, because there can be thousands. */
export class ClusterTree extends Tree {
	readonly #app: App;
	readonly #scope: Scope;
	readonly #open: OpenRows;
	#view: TreeView<TreeNode> | undefined;
	#rows = new Map<string, ClusterRow>();
	/** The children that were requested from a cluster, by the ID of their row. A redraw does not request them again. */
	readonly #requested = new Map<string, Promise<TreeNode[]>>();
	/** Part of the ID of a row: VS Code expands a row by itself only if the ID is new. */
	readonly #openings = new Map<string, number>();
	/** If the ID of a drawn node changes, VS Code later paints its old look over another row. */
	readonly #ids = new WeakMap<TreeNode, string>();
	/** The reasons for which rows were expanded; each one expands a row once. */
	readonly #reasons = new WeakSet<object>();
	readonly #diagnosing = new Set<string>();
	/** The top rows that VS Code has asked for last, and those that it is about to ask for. */
	#shown: Promise<Listing> | undefined;
	#next: Promise<Listing> | undefined;
	/** Whether the list has changed while the view was hidden. */
	#isOutdated = false;

	constructor(app: App, scope: Scope) {
		super(() => this.#roots(), []);
		this.#app = app;
		this.#scope = scope;
		this.#open = new OpenRows(app.clusters, app.workspaceState.get(`expanded.${scope}`));
	}

	showIn(view: TreeView<TreeNode>): Disposable {
		const { clusters, kubernetes, openKeys } = this.#app;
		this.#view = view;
		this.#open.setVisible(view.visible);
		const timer = setInterval(() => this.updateClusters(), ageTickMs);
		return Disposable.from(
			view,
			clusters.onDidChange(key => this.#changed(key)),
			clusters.onDidRename(({ from, to }) => this.#open.has(from.key) && this.#expand(to.key)),
			kubernetes.onDidChange(key => key !== undefined && this.#linkChanged(key)),
			openKeys.onDidChange(() => this.refresh()),
			view.onDidExpandElement(({ element }) => this.#expanded(element)),
			view.onDidCollapseElement(({ element }) => this.#collapsed(element)),
			view.onDidChangeVisibility(({ visible }) => {
				this.#open.setVisible(visible);
				if (visible) {
					this.#catchUp().catch(error => this.#app.log.bug(error));
				}
			}),
			new Disposable(() => {
				clearInterval(timer);
				this.#open.setVisible(false);
			}),
		);
	}

	/** Lists the top rows before the redraw. That reads files, and no row takes a click while VS Code waits for them. */
	override refresh(node?: TreeNode): void {
		if (node) {
			return super.refresh(node);
		}
		if (!this.#view?.visible) {
			this.#isOutdated = this.#shown !== undefined;
			this.#next = undefined;
			return;
		}
		const next = this.#list();
		this.#next = next;
		this.#isOutdated = false;
		void next.then(() => this.#next === next && super.refresh());
	}

	/** Redraws only the rows that look different, so that the others still take a click. */
	updateClusters(): void {
		this.#rows.forEach(({ key }) => this.#update(key));
	}

	/** Selects the row at the end of this path of IDs below a cluster, or the last one that is found. */
	async reveal(key: string, path: readonly string[]): Promise<void> {
		if (this.#view) {
			await (await import('./reveal-row.ts')).revealRow(this.#view, this.drawn, () => this.#rows.get(key), path);
		}
	}

	override getTreeItem(node: TreeNode): TreeItem {
		const item = super.getTreeItem(node);
		if (isCluster(node)) {
			const { Expanded, Collapsed } = TreeItemCollapsibleState;
			item.id = this.#ids.get(node) ?? `${node.key}/${this.#openings.get(node.key) ?? 0}`;
			this.#ids.set(node, item.id);
			item.collapsibleState = this.#open.has(node.key) ? Expanded : Collapsed;
		}
		return item;
	}

	protected override async listChildren(node?: TreeNode): Promise<TreeNode[]> {
		if (node?.isRequested) {
			const { id = '' } = node.item();
			const children = this.#requested.get(id) ?? super.listChildren(node);
			this.#requested.set(id, children);
			return children;
		}
		const children = await super.listChildren(node);
		return node && isCluster(node) && node.otherRows ? [...children, ...(await node.otherRows())] : children;
	}

	async #roots(): Promise<TreeNode[]> {
		const shown = this.#next ?? this.#list();
		this.#shown = shown;
		this.#next = undefined;
		const { nodes, message } = await shown;
		// VS Code drops the answer to an earlier request.
		if (shown === this.#shown) {
			this.#requested.clear();
			this.#say(message);
			this.#rows = new Map(nodes.filter(isCluster).map(row => [row.key, row]));
			this.#open.setListed(this.#rows.keys());
			this.#rows.forEach(row => this.#expandForReason(row));
		}
		return nodes;
	}

	async #list(): Promise<Listing> {
		try {
			const { listRows } = await import('./cluster-rows.ts');
			return await listRows(this.#app, this.#scope, this.#rows, key => this.#update(key));
		} catch (error) {
			this.#app.log.failure(error);
			// Shown in the view, because there is no command that could report the error.
			return { nodes: [], message: messageOf(error) };
		}
	}

	/** A click often follows as soon as the view is shown, so only what has changed is redrawn. */
	async #catchUp(): Promise<void> {
		if (this.#isOutdated) {
			return this.refresh();
		}
		this.updateClusters();
		// No event reports the files of a cluster that appear in the workspace.
		if (this.#shown && (await this.#list()).look !== (await this.#shown).look) {
			this.refresh();
		}
	}

	#say(message: string): void {
		if (this.#view) {
			this.#view.message = message;
		}
	}

	#changed(key: string | undefined): void {
		if (key === undefined) {
			return this.refresh();
		}
		const { isDiagnosing } = this.#app.clusters.stateOf(key);
		const hasStarted = isDiagnosing && !this.#diagnosing.has(key);
		this.#diagnosing[isDiagnosing ? 'add' : 'delete'](key);
		if (hasStarted && this.#expand(key)) {
			this.refresh();
		} else {
			this.#update(key);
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
		// VS Code keeps the rows below a closed one, and shows them again as they were.
		if (!this.drawn.setClosed(node, false) || !this.drawn.hasChildren(node)) {
			return;
		}
		if (node.isRequested) {
			this.refresh(node);
		} else {
			this.update(node).catch(error => this.#app.log.bug(error));
		}
	}

	#collapsed(node: TreeNode): void {
		this.drawn.setClosed(node, true);
		this.#forgetRequested(node.item().id ?? '');
		if (isCluster(node)) {
			this.#open.collapse(node.key);
			this.#remember();
		}
	}

	/** What was read through a connection is read again through the next one. */
	#linkChanged(key: string): void {
		if (!this.#app.kubernetes.known(key)?.opened()) {
			this.#forgetRequested(key);
		}
		this.#update(key);
	}

	#forgetRequested(id: string): void {
		[...this.#requested.keys()]
			.filter(each => `${each}/`.startsWith(`${id}/`))
			.forEach(each => this.#requested.delete(each));
	}

	#remember(): void {
		this.#app.workspaceState
			.update(`expanded.${this.#scope}`, this.#open.keys)
			.then(undefined, (error: unknown) => this.#app.log.failure(error));
	}

	#update(key: string): void {
		const row = this.#rows.get(key);
		if (row && this.#view?.visible && !this.#next) {
			this.update(row).catch(error => this.#app.log.bug(error));
		}
	}
}

/** Checks a property instead of classes, which are loaded later. */
function isCluster(node: TreeNode): node is ClusterRow {
	return 'isCluster' in node;
}
