import { t } from '../../base/localize.ts';
import { shortNameOf } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { foundInFiles } from '../ui/choose.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { setContext } from '../ui/context-keys.ts';
import { BackupNode } from '../backups/backup-node.ts';
import { BundleNode } from '../bundles/bundle-node.ts';
import { ContextNode } from '../kubernetes/context-node.ts';
import { Sections } from '../kubernetes/sections.ts';
import { ActionNode } from './action-node.ts';
import { ClusterNode } from './cluster-node.ts';
import type { ClusterRow, TreeNode } from './tree-node.ts';
import { isThisMachineNode, thisMachineKey } from '../nodes/this-machine.ts';

/** `kubernetes` has only contexts, backups and bundles. */
export type Scope = 'all' | 'kubernetes';

/** The top rows of a view and the message above them. */
export interface Listing {
	readonly nodes: TreeNode[];
	readonly message: string;
	/** Equal for two listings of the same rows. */
	readonly look?: string;
}

/** Contexts come last, because there can be thousands. */
export async function listRows(
	app: App,
	scope: Scope,
	before: ReadonlyMap<string, ClusterRow>,
	onChange: (key: string) => void,
): Promise<Listing> {
	const byKind = Map.groupBy(await app.clusters.all(), ({ access }) => access.kind);
	const [connections = [], reports = [], backups = [], bundles = [], contexts = []] = (
		['connection', 'report', 'backup', 'bundle', 'context'] as const
	).map(kind => byKind.get(kind));
	setContext('quorum.connectionCount', connections.length);
	setContext('quorum.contextCount', contexts.length + backups.length + bundles.length);
	const filter = app.kubernetes.contextFilter;
	const namesakes = Map.groupBy(contexts, ({ name }) => shortNameOf(name));
	const keepSections = (key: string): Sections => {
		const row = before.get(key);
		return row instanceof ContextNode || row instanceof BackupNode || row instanceof BundleNode
			? row.sections
			: new Sections(app, () => onChange(key));
	};
	const rowOf = (cluster: Cluster): ClusterRow => {
		const { access, name, key } = cluster;
		if (access.kind === 'context') {
			return new ContextNode(app, access.entry, keepSections(key), namesakes.get(shortNameOf(name))?.length !== 1);
		}
		if (access.kind === 'bundle') {
			return new BundleNode(app, access.bundle, keepSections(key));
		}
		return access.kind === 'backup'
			? new BackupNode(app, access.backup, keepSections(key))
			: new ClusterNode(app, cluster);
	};
	const isAll = scope === 'all';
	const nodes = [
		...(isAll && !reports.some(({ key }) => key === thisMachineKey) ? await findThisMachine() : []),
		...[...(isAll ? [...connections, ...reports] : []), ...backups, ...bundles].map(rowOf),
		...(isAll && connections.length === 0 ? await findInFiles() : []),
		...contexts.filter(({ name }) => name.toLowerCase().includes(filter)).map(rowOf),
	];
	const lines = [
		...(isAll ? await app.connections.problems() : []),
		...(await app.kubernetes.contexts()).problems,
		...(filter === '' ? [] : [t('Showing contexts that match "{0}"', filter)]),
	];
	const names = nodes.map(node => ('key' in node ? node.key : node.item().label));
	return { nodes, message: lines.join('\n'), look: JSON.stringify([lines, names]) };
}

async function findThisMachine(): Promise<TreeNode[]> {
	const row = new ActionNode(thisMachineKey, t('This machine'), 'vm', 'quorum.checkNodes', [thisMachineKey]);
	return (await isThisMachineNode()) ? [row] : [];
}

async function findInFiles(): Promise<TreeNode[]> {
	const found = await (await import('../connection/found-cluster.ts')).findCluster();
	if (!found) {
		return [];
	}
	const args = [found.endpoints.join(','), found.folder];
	return [new ActionNode('found', foundInFiles(found), 'search', 'quorum.addConnection', args)];
}
