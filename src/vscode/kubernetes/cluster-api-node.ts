import { ThemeIcon } from 'vscode';
import { decideMark } from '../../app/browse/rows.ts';
import type { Seen } from '../../app/browse/seen.ts';
import type { ShownCluster } from '../../app/browse/shown-cluster.ts';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import type { Facts } from '../../model/facts.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { App } from '../app.ts';
import { markIcon, treeItem } from '../tree/item.ts';
import { noteNode } from '../tree/note-node.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { asOf } from '../ui/time.ts';
import { countsInWords } from '../ui/words-of.ts';
import { RowNode, type RowPlace } from './row-node.ts';

const timeoutMs = 60_000;

/** Whether the cluster has a Cluster of Cluster API. */
export async function hasClusterApi(cluster: ReadableCluster): Promise<boolean> {
	const { clusters } = kubernetesResources;
	const signal = AbortSignal.timeout(timeoutMs);
	const version = await cluster.discovery.versionOf(clusters, signal);
	if (version === undefined) {
		return false;
	}
	const { readTable } = await import('../../app/browse/object-table.ts');
	return (await readTable(cluster, { ...clusters, versions: [version] }, { limit: 1 }, signal)).lines.length > 0;
}

/** Its objects are not watched. The cluster reads them again from time to time while this row is open. */
export function clusterApiNode(app: App, cluster: ShownCluster, place: RowPlace, seen: Seen): TreeNode {
	const id = `${place.cluster}/clusterApi`;
	const problems = seen.problems.filter(({ check }) => check.startsWith('cluster-api/'));
	const look = {
		id,
		label: t('Cluster API'),
		description: countsInWords(problems),
		// Only a diagnosis checks them, so no finding proves nothing.
		icon: problems.length > 0 ? markIcon(decideMark(problems)) : new ThemeIcon('type-hierarchy'),
	};
	return {
		item: () => treeItem({ ...look, contextValue: 'kubeSection.loaded', children: 'closed' }),
		children: async () => {
			try {
				const { rows, at } = await readRows(app, cluster, place.cluster);
				return [noteNode(id, asOf(at), 'nothing'), ...rows.map(row => new RowNode(place, id, row))];
			} catch (error) {
				app.log.failure(error);
				return [noteNode(id, messageOf(error), 'error')];
			}
		},
	};
}

function readRows({ kubernetes, clusters, log }: App, manager: ShownCluster, managerKey: string) {
	return manager.clusterApi({
		signal: AbortSignal.timeout(timeoutMs),
		bug: error => log.bug(error),
		workload: name => {
			const { key } = kubernetes.workload(managerKey, name) ?? {};
			const cluster = key === undefined ? undefined : kubernetes.known(key)?.opened();
			const facts = key === undefined ? undefined : clusters.stateOf(key).diagnosis?.collected.facts;
			return cluster && { cluster, etcd: etcdOf(facts ?? {}) };
		},
	});
}

function etcdOf({ memberLists, statuses }: Partial<Facts>): Partial<Pick<Facts, 'memberLists' | 'statuses'>> {
	return { ...(memberLists && { memberLists }), ...(statuses && { statuses }) };
}
