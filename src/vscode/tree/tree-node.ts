import { type TreeItem, EventEmitter, type Event, type TreeDataProvider } from 'vscode';
import type { Ending } from '../emitter.ts';

/** Created on each refresh; holds data but no client. */
export interface TreeNode {
	item(): TreeItem;
	children?(): TreeNode[] | Promise<TreeNode[]>;
}

/** The row of a cluster. It reads the state each time, so that it can be redrawn alone. */
export interface ClusterRow extends TreeNode {
	readonly key: string;
	/** Changes whenever a redraw would show something else. */
	summary(): string;
	/** What the user has opened to see it below this row. */
	reasonToOpen?(): object | undefined;
}

/** A tree below `roots`. Each of `changes` reloads all nodes; stable IDs keep them expanded. */
export class Tree implements TreeDataProvider<TreeNode> {
	readonly #roots: () => TreeNode[] | Promise<TreeNode[]>;
	readonly #changed = new EventEmitter<TreeNode | undefined>();
	readonly onDidChangeTreeData: Event<TreeNode | undefined> = this.#changed.event;

	constructor(roots: () => TreeNode[] | Promise<TreeNode[]>, changes: readonly ((listener: () => void) => Ending)[]) {
		this.#roots = roots;
		changes.forEach(listen => listen(() => this.refresh()));
	}

	/** Default: all nodes. */
	refresh(node?: TreeNode): void {
		this.#changed.fire(node);
	}

	getTreeItem(node: TreeNode): TreeItem {
		return node.item();
	}

	getChildren(node?: TreeNode): TreeNode[] | Promise<TreeNode[]> {
		return node ? (node.children?.() ?? []) : this.#roots();
	}
}
