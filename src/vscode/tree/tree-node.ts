import { type TreeItem, EventEmitter, type Event, type TreeDataProvider } from 'vscode';
import type { Ending } from '../emitter.ts';
import { DrawnRows, type Parent, type TreeNode } from './drawn-rows.ts';
import { Redraws } from './redraws.ts';

export type { TreeNode };

/** The row of a cluster. It reads the state each time, so that it can be redrawn alone. */
export interface ClusterRow extends TreeNode {
	readonly key: string;
	readonly isCluster: true;
	/** Rows after the children that do not follow the state of the cluster. */
	otherRows?(): Promise<TreeNode[]>;
	/** What the user has opened to see it below this row. */
	reasonToOpen?(): object | undefined;
}

/** A tree below `roots`. Each of `changes` reloads all nodes; stable IDs keep them expanded. */
export class Tree implements TreeDataProvider<TreeNode> {
	readonly #root: Parent;
	readonly #parents = new WeakMap<TreeNode, TreeNode | undefined>();
	readonly #changed = new EventEmitter<TreeNode[] | undefined>();
	readonly onDidChangeTreeData: Event<TreeNode[] | undefined> = this.#changed.event;
	readonly #redraws = new Redraws<Parent>(nodes => this.#redraw(nodes));
	protected readonly drawn = new DrawnRows(node => this.#redraws.add(node));

	constructor(roots: () => TreeNode[] | Promise<TreeNode[]>, changes: readonly ((listener: () => void) => Ending)[]) {
		this.#root = { children: roots };
		changes.forEach(listen => listen(() => this.refresh()));
	}

	/** Default: all nodes. */
	refresh(node?: TreeNode): void {
		this.drawn.redraw(node ?? this.#root);
	}

	/** Redraws the rows that have changed; default: of all nodes. Redraws all rows once replaced nodes were kept for that long. */
	async update(node?: TreeNode, keepReplacedMs = 300_000): Promise<void> {
		return this.drawn.keepsReplacedFor(keepReplacedMs) ? this.refresh() : this.drawn.update(node ?? this.#root);
	}

	getTreeItem(node: TreeNode): TreeItem {
		return this.drawn.drawItem(node);
	}

	async getChildren(node?: TreeNode): Promise<TreeNode[]> {
		const children = await this.#redraws.track(this.listChildren(node));
		children.forEach(child => this.#parents.set(child, node));
		return children;
	}

	getParent(node: TreeNode): TreeNode | undefined {
		return this.#parents.get(node);
	}

	protected listChildren(node?: TreeNode): Promise<TreeNode[]> {
		return this.drawn.drawChildren(node ?? this.#root);
	}

	#redraw(nodes: Parent[]): void {
		// Every parent except the root is a node.
		this.#changed.fire(nodes.includes(this.#root) ? undefined : (nodes as TreeNode[]));
	}
}
