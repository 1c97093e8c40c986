import { clusterApiTree, type ClusterApiFacts } from '../../kubernetes/cluster-api/tree.ts';
import type { Collected } from '../../engine/collect.ts';
import type { ClusterApiRow, TreeOptions, Workload } from '../../kubernetes/cluster-api/row.ts';
import type { EtcdRoute } from '../../model/kubernetes.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { FactName } from '../../model/facts.ts';
import { clusterApiToJson } from '../../kubernetes/report/cluster-api-json.ts';
import { clusterApiToMarkdown } from '../../kubernetes/report/cluster-api-markdown.ts';
import { clusterApiToText } from '../../kubernetes/report/cluster-api-text.ts';
import { t } from '../../base/localize.ts';
import type { KubernetesHost } from './diagnose.ts';
import { factsOfOpen, needed, withCluster } from './facts-of.ts';
import type { ClusterChoice, OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { WorkloadName } from '../../kubernetes/client/workload-name.ts';
import { factsOfWorkload } from './workload-facts.ts';

/** Facts for the tree. All are required: without permission for a list, rows would be missing without a message. */
const clusterApiFacts = [
	'clusters',
	'clusterClasses',
	'machines',
	'machineSets',
	'machineDeployments',
	'machinePools',
	'machineHealthChecks',
	'kubeadmControlPlanes',
	'kubeadmConfigs',
	'byoHosts',
	'byoMachines',
	'clusterApiReferences',
] as const satisfies readonly FactName[];

/** Also those that show a stopped controller, a missing Secret or replaced Machines, which the user of one namespace may not list. */
export const treeFacts: readonly FactName[] = [
	'now',
	...clusterApiFacts,
	'customResourceDefinitions',
	'deployments',
	'secrets',
	'kubeEvents',
];

/** Throws with the reason if a required list is missing. */
export function treeFactsIn(collected: Collected): ClusterApiFacts {
	clusterApiFacts.forEach(fact => needed(collected, fact));
	// Safe because all required facts are present.
	return collected.facts as ClusterApiFacts;
}

export interface DescribedClusters {
	readonly rows: readonly ClusterApiRow[];
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	/** Workload clusters that could not be read, with the reason. */
	readonly notes: readonly string[];
}

export interface DescribeOptions extends Omit<TreeOptions, 'now' | 'workload'> {
	/** Also read the workload cluster, and its etcd up to this route. */
	readonly workload?: EtcdRoute;
}

/** The tree of one Cluster of Cluster API, or of all with this name. */
export function describeCluster(
	choice: ClusterChoice,
	which: { readonly name: string; readonly namespace?: string },
	options: DescribeOptions,
	timeoutMs: number,
	host: KubernetesHost,
): Promise<DescribedClusters> {
	return withCluster(choice, timeoutMs, host, cluster => describeIn(cluster, which, options, timeoutMs, host));
}

async function describeIn(
	manager: OpenCluster,
	{ name, namespace }: { readonly name: string; readonly namespace?: string },
	{ workload: route, ...options }: DescribeOptions,
	timeoutMs: number,
	host: KubernetesHost,
): Promise<DescribedClusters> {
	const collected = await factsOfOpen(manager, treeFacts, host);
	const facts = treeFactsIn(collected);
	if (!facts.clusters.served) {
		throw new ExpectedError(t('Cluster API is not installed in {0}.', manager.context.name));
	}
	const meant = facts.clusters.objects.filter(
		({ metadata }) =>
			[metadata.name, `${metadata.namespace}/${metadata.name}`].includes(name) &&
			(namespace === undefined || metadata.namespace === namespace),
	);
	if (meant.length === 0) {
		const known = facts.clusters.objects.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
		throw new ExpectedError(
			t('Cluster "{0}" not found. Available clusters: {1}.', name, known.join(', ') || t('none')),
		);
	}
	const takenAt = needed(collected, 'now');
	const rows: ClusterApiRow[] = [];
	const notes: string[] = [];
	for (const cluster of meant) {
		const { name: own, namespace: space = '' } = cluster.metadata;
		const inside = route && (await readWorkload(manager, { namespace: space, name: own }, { route, timeoutMs }, host));
		const workload = typeof inside === 'string' ? undefined : inside;
		rows.push(clusterApiTree(cluster, facts, { ...options, now: takenAt, ...(workload && { workload }) }));
		notes.push(...(typeof inside === 'string' ? [inside] : []));
	}
	return { rows, takenAt, notes };
}

/** Facts of the workload cluster, or the reason why there are none. The tree of its Cluster does not need them. */
async function readWorkload(
	manager: OpenCluster,
	name: WorkloadName,
	how: { readonly route: EtcdRoute; readonly timeoutMs: number },
	host: KubernetesHost,
): Promise<Workload | string> {
	try {
		return await factsOfWorkload(manager, name, how, host);
	} catch (error) {
		if (error instanceof ExpectedError) {
			return t('Could not check workload cluster {0}: {1}', `${name.namespace}/${name.name}`, error.message);
		}
		throw error;
	}
}

export const treeFormats = {
	text: ({ rows, takenAt, notes }) => clusterApiToText(rows, takenAt, notes),
	json: ({ rows, takenAt, notes }, quorum) => clusterApiToJson(rows, takenAt, notes, quorum),
	markdown: ({ rows, takenAt, notes }, quorum) => clusterApiToMarkdown(rows, takenAt, notes, quorum),
} as const satisfies Readonly<Record<string, (described: DescribedClusters, quorum: string) => string>>;

export type TreeFormat = keyof typeof treeFormats;
