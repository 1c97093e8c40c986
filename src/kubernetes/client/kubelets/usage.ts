import { isObject } from '../../../base/shapes.ts';
import { kubernetesResources } from '../../../model/kubernetes-resources.ts';
import { itemsOf, textOf, type KubeletDisk } from '../../../model/kubernetes.ts';
import { quantitiesAt } from '../../analysis/workloads/resources-used.ts';
import { apiCalls } from '../calls.ts';
import type { ReadableCluster } from '../open-cluster.ts';
import { readObject } from '../read-object.ts';
import { isAllowed } from '../reviews.ts';
import { readKubeletDisks } from './kubelet-answers.ts';

/** CPU in cores, and memory in bytes. */
export interface Usage {
	readonly cpu?: number | undefined;
	readonly memory?: number | undefined;
}

export interface NodeUsage extends Usage {
	readonly disks?: readonly KubeletDisk[];
}

const { nodeMetrics } = kubernetesResources;
const podMetrics = { ...nodeMetrics, plural: 'pods', namespaced: true };
const [version] = nodeMetrics.versions;

export async function hasMetricsApi({ discovery }: ReadableCluster, signal: AbortSignal): Promise<boolean> {
	return (await discovery.groups(signal)).has(nodeMetrics.group);
}

/** As `kubectl top node` shows it. Undefined without metrics-server. */
export async function readNodeMetrics(
	cluster: ReadableCluster,
	name: string,
	signal: AbortSignal,
): Promise<Usage | undefined> {
	if (!(await hasMetricsApi(cluster, signal))) {
		return undefined;
	}
	const metrics = readObject(await cluster.client.json(apiCalls.get(nodeMetrics, version, undefined, name), signal));
	return Object.fromEntries(quantitiesAt(metrics, 'usage'));
}

/** As the kubelet measures it. Undefined if the user lacks `get nodes/proxy`. */
export async function readKubeletUsage(
	{ client }: ReadableCluster,
	name: string,
	signal: AbortSignal,
): Promise<NodeUsage | undefined> {
	// Denied requests for this resource would alarm whoever reads the audit log.
	if (!(await isAllowed(client, { verb: 'get', resource: 'nodes', subresource: 'proxy', name }, signal))) {
		return undefined;
	}
	const summary = await client.json(apiCalls.kubeletStats(name), signal);
	const node = isObject(summary) && isObject(summary['node']) ? summary['node'] : {};
	const read = (part: string, field: string): number | undefined => {
		const value = isObject(node[part]) ? node[part][field] : undefined;
		return typeof value === 'number' ? value : undefined;
	};
	const nanoCores = read('cpu', 'usageNanoCores');
	return {
		cpu: nanoCores === undefined ? undefined : nanoCores / 1e9,
		memory: read('memory', 'workingSetBytes'),
		disks: readKubeletDisks(summary),
	};
}

/** By the name of each running container. */
export async function readPodMetrics(
	{ client }: ReadableCluster,
	{ namespace, name }: { readonly namespace?: string | undefined; readonly name: string },
	signal: AbortSignal,
): Promise<Map<string, Usage>> {
	const metrics = readObject(await client.json(apiCalls.get(podMetrics, version, namespace, name), signal));
	return new Map(
		itemsOf(metrics, 'containers').map(each => [
			textOf(each, 'name') ?? '',
			Object.fromEntries(quantitiesAt(each, 'usage')),
		]),
	);
}
