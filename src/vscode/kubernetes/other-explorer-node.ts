import { ThemeIcon, type TreeItem } from 'vscode';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { summarizeMembers } from '../../model/members.ts';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { ActionNode } from '../tree/action-node.ts';
import { treeItem } from '../tree/item.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { contextStateInWords } from './context-node.ts';
import { RowNode } from './row-node.ts';
import { noteNode } from '../tree/note-node.ts';

export interface ExplorerNode {
	getTreeItem(): TreeItem;
	getChildren(): Promise<ExplorerNode[]>;
}

/** The etcd node below a cluster of the other explorer. Connects when the user expands it. */
export function etcdNode(app: App, context: string, kubeconfig: string | undefined): ExplorerNode {
	const id = `quorum/${context}/etcd`;
	return shown({
		item: () =>
			treeItem({
				id,
				label: t('etcd members'),
				description: 'Quorum',
				icon: new ThemeIcon('database'),
				contextValue: 'kubeSection',
				children: 'closed',
			}),
		children: async () => {
			try {
				return await membersOf(app, context, kubeconfig);
			} catch (error) {
				app.log.failure(error);
				return [noteNode(id, messageOf(error), 'error')];
			}
		},
	});
}

/** Converts a node to the other extension's interface. */
function shown(node: TreeNode): ExplorerNode {
	return {
		getTreeItem: () => node.item(),
		getChildren: async () => ((await node.children?.()) ?? []).map(shown),
	};
}

async function membersOf(app: App, context: string, kubeconfig: string | undefined): Promise<TreeNode[]> {
	const id = `quorum/${context}/etcd`;
	const entry = await entryOf(app, context, kubeconfig);
	if (!entry) {
		return [noteNode(id, t('Cannot determine which kubeconfig contains context "{0}".', context), 'error')];
	}
	const cluster = await app.kubernetes.cluster(entry);
	const state = cluster.opened() ? cluster.state : await cluster.connect();
	const opened = cluster.opened();
	if (!opened) {
		const why = 'reason' in state ? `: ${state.reason}` : '';
		return [noteNode(id, `${contextStateInWords(state)}${why}`, 'error')];
	}
	const { etcdRows } = await import('../../app/browse/etcd-rows.ts');
	const signal = AbortSignal.timeout(30_000);
	// Asks now: the leader of an earlier state can be gone.
	const members = summarizeMembers(await app.kubernetes.poll(entry, signal));
	const rows = await etcdRows(opened, members, signal);
	return [
		new ActionNode(`${id}/diagnose`, t('Diagnose Cluster'), 'play', 'quorum.diagnoseCluster', [entry.key]),
		...rows.map(row => new RowNode({ cluster: entry.key, isCurrent: false, log: app.log }, id, row)),
		...(rows.length === 0 ? [noteNode(id, t('No etcd pods found.'), 'nothing')] : []),
	];
}

/** If two files have contexts with the same name, uses the other extension's file. */
async function entryOf(app: App, context: string, kubeconfig: string | undefined): Promise<ContextEntry | undefined> {
	const { entries } = await app.kubernetes.contexts();
	const named = entries.filter(entry => entry.context.name === context);
	return named.find(({ file }) => file === kubeconfig) ?? (named.length === 1 ? named[0] : undefined);
}
