import { componentOf, findPodsOnNode, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { programOfLines } from '../../logs/programs.ts';
import { runtimes } from '../../model/dependencies/programs.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostFile } from '../../model/host.ts';
import { conditionOf, isRow, textOf, type KubeObject } from '../../model/kubernetes.ts';
import type { LogOwner, Saved } from '../saved.ts';
import { componentOfPodLog, findNode, findPodName, isFailingPod } from './log-owners.ts';
import type { ReadOutput } from './read-output.ts';
import { readUnits, type SavedUnit } from './read-units.ts';
import { readHostFile } from './saved-files.ts';
import { componentOfOwner, scanLog, type LogStream } from './scan-log.ts';

/** All that was saved of one machine. */
export interface NodeEvidence {
	/** Undefined if nothing names it. */
	readonly name: string | undefined;
	readonly node: KubeObject | undefined;
	readonly streams: LogStream[];
	readonly outputs: ReadOutput[];
	readonly units: (SavedUnit & { readonly file: string })[];
	readonly files: HostFile[];
}

export function readyStatusOf(node: KubeObject | undefined): string | undefined {
	return node && conditionOf(node, 'Ready')?.status;
}

export function isOfPod({ pod, container }: LogOwner): boolean {
	return pod !== undefined || container !== undefined;
}

/** The pod that has written the log of a component, if it is among the objects. */
export function findOwnPod(owner: LogOwner, component: string, facts: Partial<Facts>): KubeObject | undefined {
	const { namespace = 'kube-system', node } = owner;
	const nodes = facts.nodes?.objects ?? [];
	const name =
		node === undefined ? nodes.length === 1 && nodes[0]?.metadata.name : (findNode(node, nodes)?.metadata.name ?? node);
	return (
		lookUp(facts, { kind: 'Pod', namespace, name: findPodName(owner) ?? '' }) ??
		findPodsOnNode(facts.pods?.objects ?? [], name || '').find(
			pod => pod.metadata.namespace === namespace && componentOf(pod) === component,
		)
	);
}

/** Sorts logs, outputs and files by their machine. It reads no log of a part that the objects show to work. */
export async function gatherByNode(
	saved: Saved,
	outputs: readonly ReadOutput[],
	facts: Partial<Facts>,
	signal: AbortSignal,
): Promise<NodeEvidence[]> {
	const nodes = facts.nodes?.objects ?? [];
	const pods = facts.pods?.objects ?? [];
	// If no Node was saved, pods can show the name for an address.
	const byAddress = new Map(
		nodes.length > 0 ? [] : pods.map(pod => [textOf(pod, 'status', 'hostIP'), nodeNameOf(pod)]),
	);
	const all = new Map<string | undefined, NodeEvidence>();
	const at = (alias: string | undefined): NodeEvidence => {
		const node = alias === undefined ? undefined : findNode(alias, nodes);
		const name = node?.metadata.name ?? byAddress.get(alias ?? '-') ?? alias;
		const evidence = all.get(name) ?? { name, node, streams: [], outputs: [], units: [], files: [] };
		all.set(name, evidence);
		return evidence;
	};
	for (const output of outputs.filter(({ metrics }) => !metrics)) {
		at(output.node).outputs.push(output);
		for (const unit of readUnits(output.lines, output.command)) {
			at(output.node ?? unit.node).units.push({ ...unit, file: output.file });
		}
	}
	const isAllWell =
		nodes.length > 0 &&
		nodes.every(node => readyStatusOf(node) === 'True') &&
		!pods.some(isFailingComponentRow) &&
		[...all.values()].every(({ units }) => units.every(({ unit }) => unit.active === 'active'));
	for (const log of saved.logs) {
		const component = componentOfOwner(log.owner) ?? '';
		const pod = isOfPod(log.owner) && component !== '' ? findOwnPod(log.owner, component, facts) : undefined;
		const isReady = pod ? conditionOf(pod, 'Ready')?.status === 'True' : ['kubelet', ...runtimes].includes(component);
		// The log of etcd also has the earlier incidents.
		for (const stream of isAllWell && isReady && component !== 'etcd' ? [] : await scanLog(log, signal)) {
			if (isOwnStream(stream, pod)) {
				const suffix = findPodName(stream.owner)?.split(`${component}-`)[1];
				at((pod && nodeNameOf(pod)) ?? stream.owner.node ?? suffix).streams.push(stream);
			}
		}
	}
	for (const file of saved.files) {
		const read = await readHostFile(file, signal);
		at(file.node).files.push(...(read ? [read] : []));
	}
	return joinUnnamed(all, nodes, at);
}

/** A table does not show why, and the kubelet can. */
function isFailingComponentRow(pod: KubeObject): boolean {
	const { namespace = 'kube-system', name } = pod.metadata;
	return isRow(pod) && isFailingPod(pod) && componentOfPodLog({ namespace, pod: name }) !== undefined;
}

/** Other pods can have a name that begins with `etcd-`. */
function isOwnStream({ owner, component, tail }: LogStream, pod: KubeObject | undefined): boolean {
	if (component !== 'etcd' || owner.container !== undefined || (owner.pod ?? 'etcd') === 'etcd') {
		return true;
	}
	return pod ? componentOf(pod) === 'etcd' : programOfLines(tail.map(({ text }) => text)) === 'etcd';
}

/** What names no machine belongs to the only one. */
function joinUnnamed(
	all: ReadonlyMap<string | undefined, NodeEvidence>,
	nodes: readonly KubeObject[],
	at: (alias: string) => NodeEvidence,
): NodeEvidence[] {
	const names =
		nodes.length > 0 ? nodes.map(({ metadata }) => metadata.name) : [...all.keys()].filter(name => name !== undefined);
	const [unnamed, only] = [all.get(undefined), names.length === 1 ? names[0] : undefined];
	if (!unnamed || only === undefined) {
		return [...all.values()];
	}
	const { streams, outputs, units, files } = at(only);
	streams.push(...unnamed.streams);
	outputs.push(...unnamed.outputs);
	units.push(...unnamed.units);
	files.push(...unnamed.files);
	return [...all.values()].filter(each => each !== unnamed);
}
