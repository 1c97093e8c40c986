import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { containersOf, phaseOf } from '../../kubernetes/analysis/pods.ts';
import { quantitiesAt } from '../../kubernetes/analysis/workloads/resources-used.ts';
import { ApiError } from '../../kubernetes/client/api-client.ts';
import {
	readKubeletUsage,
	readNodeMetrics,
	readPodMetrics,
	type NodeUsage,
	type Usage,
} from '../../kubernetes/client/kubelets/usage.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { textOf, type KubeObject } from '../../model/kubernetes.ts';
import { joinWords, makeNoteRow, type Row } from './rows.ts';
import type { Seen } from './seen.ts';

/** Quorum default. The pods of a node wait for its usage when it is opened. */
const timeoutMs = 2000;

/** The row of a node, or of a running pod, with its usage as its first children. They are read only while it is open. */
export function addUsage(row: Row, cluster: ReadableCluster, { facts }: Seen, hasMetrics: boolean): Row {
	// The row of an event also leads to an object.
	const isOwnRow = row.mark !== undefined || row.scope !== undefined;
	const object = isOwnRow && row.object?.apiVersion === 'v1' ? lookUp(facts, row.object) : undefined;
	if (object?.kind === 'Node') {
		return { ...row, load: () => listNodeUsage(cluster, object) };
	}
	return object?.kind === 'Pod' && hasMetrics && phaseOf(object) === 'Running'
		? { ...row, load: () => listPodUsage(cluster, object) }
		: row;
}

async function listNodeUsage(cluster: ReadableCluster, node: KubeObject): Promise<Row[]> {
	const { name } = node.metadata;
	const [metrics, kubelet]: [Attempt<Usage>, Attempt<NodeUsage>] = isReady(node)
		? await Promise.all([
				attempt(signal => readNodeMetrics(cluster, name, signal)),
				attempt(signal => readKubeletUsage(cluster, name, signal)),
			])
		: [{}, { problem: t('The node is not ready.') }];
	const { cpu, memory, disks = [] } = { ...kubelet.value, ...metrics.value };
	const capacity = new Map(quantitiesAt(node, 'status', 'capacity'));
	const diskRows = disks
		// Usually, images are on the same disk.
		.filter((disk, index) => index === 0 || disk.totalBytes !== disks[0]?.totalBytes)
		.map(({ name: disk, totalBytes, availableBytes }) => ({
			...makeDiskRow(totalBytes - availableBytes, totalBytes),
			...(disk === 'imagefs' && { id: 'image disk', label: t('Image disk') }),
		}));
	const whyNoDisk = kubelet.problem ?? t('Reading it from the kubelet requires the permission `get nodes/proxy`.');
	const whyNoLoad = [metrics.problem, whyNoDisk].filter(each => each !== undefined);
	return [
		{ ...makeCpuRow(cpu, capacity.get('cpu')), details: cpu === undefined ? whyNoLoad : [] },
		{ ...makeMemoryRow(memory, capacity.get('memory')), details: memory === undefined ? whyNoLoad : [] },
		...(diskRows.length > 0
			? diskRows
			: [{ ...makeDiskRow(undefined, capacity.get('ephemeral-storage')), details: kubelet.value ? [] : [whyNoDisk] }]),
	];
}

/** A limit applies to each container alone. */
async function listPodUsage(cluster: ReadableCluster, pod: KubeObject): Promise<Row[]> {
	const { value: usage, problem } = await attempt(signal => readPodMetrics(cluster, pod.metadata, signal));
	if (!usage?.size) {
		return [makeNoteRow('usage', problem ?? t('No metrics yet'))];
	}
	return [...usage].flatMap(([name, { cpu, memory }]) => {
		const container = containersOf(pod['spec']).find(each => textOf(each, 'name') === name);
		const limits = new Map(quantitiesAt(container, 'resources', 'limits'));
		const rows = { cpu: makeCpuRow(cpu, limits.get('cpu')), memory: makeMemoryRow(memory, limits.get('memory')) };
		return Object.entries(rows).map(([resource, row]) => ({
			...row,
			id: `${row.id} ${name}`,
			label: usage.size > 1 ? t('{0}: {1}', name, row.label) : row.label,
			description: limits.has(resource) ? t('{0} limit', row.description) : joinWords(row.description, t('no limit')),
		}));
	});
}

function makeCpuRow(used: number | undefined, total: number | undefined): Row {
	const format = (cores: number): string =>
		cores < 1 ? `${Math.round(cores * 1000)}m` : t('{0} {0|core|cores}', Number(cores.toFixed(1)));
	return { id: 'cpu usage', label: t('CPU'), icon: 'pulse', description: describeUsage(used, total, format) };
}

function makeMemoryRow(used: number | undefined, total: number | undefined): Row {
	return { id: 'memory usage', label: t('Memory'), icon: 'chip', description: describeUsage(used, total, formatBytes) };
}

function makeDiskRow(used: number | undefined, total: number | undefined): Row {
	return { id: 'disk usage', label: t('Disk'), icon: 'database', description: describeUsage(used, total, formatBytes) };
}

/** `25 % · 2 GiB of 8 GiB`. The share comes first, so that a narrow view does not cut it off. */
function describeUsage(used: number | undefined, total = 0, format: (amount: number) => string): string {
	if (used === undefined) {
		return joinWords(total > 0 && format(total), t('usage unknown'));
	}
	return total > 0
		? joinWords(`${Math.floor((used / total) * 100)} %`, t('{0} of {1}', format(used), format(total)))
		: format(used);
}

interface Attempt<T> {
	readonly value?: T | undefined;
	readonly problem?: string;
}

async function attempt<T>(read: (signal: AbortSignal) => Promise<T | undefined>): Promise<Attempt<T>> {
	const signal = AbortSignal.timeout(timeoutMs);
	try {
		return { value: await read(signal) };
	} catch (error) {
		if (signal.aborted) {
			return { problem: t('No response within {0} s.', timeoutMs / 1000) };
		}
		if (error instanceof ExpectedError) {
			return { problem: error instanceof ApiError && error.status === 404 ? t('No metrics yet') : error.message };
		}
		throw error;
	}
}
