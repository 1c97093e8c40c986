import type { TreeItem } from 'vscode';
import { counterPauseMs, withoutCounters } from '../ui/counters.ts';

/**
 * Holds data but no client. To update a row, the fields of a newer node with the same ID are assigned to it, so what can
 * change must not be private.
 */
export interface TreeNode {
	item(): TreeItem;
	children?(): TreeNode[] | Promise<TreeNode[]>;
	/** Its children cost requests, so they are read only when it is opened or refreshed. */
	readonly isRequested?: boolean;
}

interface Drawn {
	readonly id: string | undefined;
	readonly look: string;
	readonly at: number;
}

/** The parent of the top rows has no item. */
export type Parent = Partial<TreeNode>;

/**
 * Remembers what a view shows, to redraw only the rows that look different, and only once. VS Code forgets all rows below one
 * that is redrawn until it has asked for them again, and loses a click on any of them in that time.
 */
export class DrawnRows {
	readonly #onRedraw: (node: Parent) => void;
	readonly #looks = new WeakMap<Parent, Drawn>();
	readonly #children = new WeakMap<Parent, Promise<TreeNode[]>>();
	/** By ID, because a redraw replaces the nodes. */
	readonly #closed = new Set<string | undefined>();

	/** When a redraw of one row first replaced the nodes below it, since the last redraw of all. */
	#replacedAt: number | undefined;

	constructor(onRedraw: (node: Parent) => void) {
		this.#onRedraw = onRedraw;
	}

	/** Until VS Code asks for the children again, they are not compared: that would redraw the new ones as soon as they appear. */
	redraw(node: Parent): void {
		if (this.#children.delete(node) && node.item) {
			this.#replacedAt ??= Date.now();
		}
		this.#onRedraw(node);
	}

	/** Whether VS Code has the children of a row, and does not ask for them when it is opened. */
	hasChildren(node: Parent): boolean {
		return this.#children.has(node);
	}

	/** The nodes by which VS Code knows the rows below this one. */
	listDrawn(node: Parent): Promise<TreeNode[]> | undefined {
		return this.#children.get(node);
	}

	drawItem(node: TreeNode): TreeItem {
		const item = node.item();
		this.#looks.set(node, { id: item.id, look: describeLook(item), at: Date.now() });
		return item;
	}

	drawChildren(node: Parent): Promise<TreeNode[]> {
		const children = (async () => (await node.children?.()) ?? [])();
		if (!node.item) {
			this.#replacedAt = undefined;
		}
		this.#children.set(node, children);
		// VS Code asks only for those of an open row.
		this.#closed.delete(this.#looks.get(node)?.id);
		return children;
	}

	/** VS Code keeps replaced nodes, and with them the facts of their time, until all rows are redrawn. */
	keepsReplacedFor(ms: number): boolean {
		return Date.now() - (this.#replacedAt ?? Infinity) >= ms;
	}

	/** The children of a closed row are not compared. Returns whether that has changed. */
	setClosed(node: TreeNode, isClosed: boolean): boolean {
		const id = this.#looks.get(node)?.id;
		const wasClosed = this.#closed.has(id);
		this.#closed[isClosed ? 'add' : 'delete'](id);
		return wasClosed !== isClosed;
	}

	/** Compares a row and all open rows below it with what they would show now. */
	async update(node: Parent): Promise<void> {
		const drawn = this.#looks.get(node);
		const look = drawn && node.item && describeLook(node.item());
		if (drawn && look !== undefined && isOutdated(drawn, look)) {
			this.#looks.set(node, { id: drawn.id, look, at: Date.now() });
			return this.redraw(node);
		}
		const pending = this.#children.get(node);
		if (!pending || node.isRequested || (drawn && this.#closed.has(drawn.id))) {
			return;
		}
		const [before, now = []] = [await pending, await node.children?.()];
		if (pending !== this.#children.get(node)) {
			return;
		}
		const isSameRow = (child: TreeNode, at: number) =>
			child.constructor === now[at]?.constructor && (this.#looks.get(child) ?? child.item()).id === now[at].item().id;
		if (before.length !== now.length || !before.every(isSameRow)) {
			return this.redraw(node);
		}
		// VS Code knows a row by its node, and passes that node to commands.
		await Promise.all(before.map((child, at) => this.update(Object.assign(child, now[at]))));
	}
}

function isOutdated({ look, at }: Drawn, now: string): boolean {
	return look !== now && (Date.now() - at >= counterPauseMs || withoutCounters(look) !== withoutCounters(now));
}

function describeLook({
	label,
	description,
	iconPath,
	tooltip,
	contextValue,
	collapsibleState,
	command,
}: TreeItem): string {
	const text = typeof tooltip === 'object' ? tooltip.value : tooltip;
	return JSON.stringify([label, description, iconPath, text, contextValue, collapsibleState, command?.arguments]);
}
