import { setTimeout } from 'node:timers/promises';
import { commands, type TreeView } from 'vscode';
import { RowNode } from '../kubernetes/row-node.ts';
import type { DrawnRows, TreeNode } from './drawn-rows.ts';

const revealMs = 15_000;
/** Rows that contain further siblings. */
const folds = ['more rows', 'other kinds'];
/** Each page is nested in the one before, so more would leave no room for a name. */
const maxDepth = 10;

/** Opens one row after the other. A redraw replaces nodes, so each turn begins at the cluster again. */
export async function revealRow(
	view: TreeView<TreeNode>,
	drawn: DrawnRows,
	findCluster: () => TreeNode | undefined,
	path: readonly string[],
): Promise<void> {
	if (!view.visible) {
		await commands.executeCommand('quorum.clusters.focus', { preserveFocus: true });
	}
	for (const deadline = Date.now() + revealMs; Date.now() < deadline; await setTimeout(50)) {
		const cluster = findCluster();
		if (cluster) {
			const { node, isLast } = await descend(drawn, cluster, path);
			// VS Code rejects a node that a redraw has just replaced.
			const isShown = await view.reveal(node, { select: isLast, expand: !isLast }).then(
				() => true,
				() => false,
			);
			if (isShown && isLast) {
				return;
			}
		}
	}
}

async function descend(
	drawn: DrawnRows,
	node: TreeNode,
	path: readonly string[],
	depth = 0,
): Promise<{ readonly node: TreeNode; readonly isLast: boolean }> {
	const [id, ...rest] = path;
	if (id === undefined || depth === maxDepth) {
		return { node, isLast: true };
	}
	const children = (await drawn.listDrawn(node)) ?? [];
	const rows = children.filter(child => child instanceof RowNode);
	const own = rows.find(({ row }) => row.id === id);
	const next = own ?? rows.find(({ row }) => folds.includes(row.id));
	// The sections of a cluster appear while it connects.
	return next ? descend(drawn, next, own ? rest : path, depth + 1) : { node, isLast: depth > 0 && children.length > 0 };
}
