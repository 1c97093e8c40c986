import { memoize } from '../../base/memoize.ts';
import { keyOf, namedOf, topWorkload, type Lists, type Named } from './lookup.ts';
import { isReady } from './nodes.ts';
import { findPodsOnNode, nodeNameOf, phaseOf } from './pods.ts';
import { isFinished, isPodReady } from './recovery.ts';
import { failedWebhookIn, refusalsOf } from './workloads/refusals.ts';
import {
	linkApiUsers,
	linkAttachments,
	linkDrivers,
	linkLostNodes,
	linkPods,
	linkSelectors,
	linkServiceUsers,
	type Link,
} from './dependency-links.ts';

export { podLabelsOf, servedServicesOf } from './dependency-links.ts';
import { findUnsettledPods } from './workloads/unsettled-pods.ts';

/**
 * What fails because of what, between objects that fail now. A key is that of an object (`keyOf`), or of one of its
 * functions: `Webhook/NAME`, `Network/NODE`, `Volumes/NODE`, or `Creation/WORKLOAD` for the creation of pods.
 */
export interface DependencyGraph {
	readonly edges: ReadonlyMap<string, readonly string[]>;
	/** For each pod that is not ready or is on a node that is not ready. `counts`: it is meant to run. */
	readonly pods: ReadonlyMap<string, { readonly workload: string; readonly counts: boolean }>;
	/** The number of pods that count, by workload. */
	readonly failing: ReadonlyMap<string, number>;
	readonly workloads: ReadonlyMap<string, Named>;
}

export const dependencyGraphOf = memoize((lists: Lists): DependencyGraph => {
	const edges = new Map<string, string[]>();
	const link: Link = (from, to) => {
		const known = edges.get(from) ?? [];
		known.push(to);
		edges.set(from, known);
	};
	const lost = new Set(lists.nodes?.objects.filter(node => !isReady(node)).map(({ metadata }) => metadata.name));
	const all = lists.pods?.objects ?? [];
	const suspects = new Set([...findUnsettledPods(all), ...[...lost].flatMap(node => findPodsOnNode(all, node))]);
	const unwell = all.filter(
		pod => suspects.has(pod) && phaseOf(pod) !== 'Succeeded' && (!isPodReady(pod) || lost.has(nodeNameOf(pod) ?? '')),
	);
	const pods = new Map<string, { workload: string; counts: boolean }>();
	const [failing, workloads] = [new Map<string, number>(), new Map<string, Named>()];
	for (const pod of unwell) {
		const owner = topWorkload(lists, namedOf(pod));
		const [workload, counts] = [keyOf(owner), !isFinished(pod) && pod.metadata.deletionTimestamp === undefined];
		pods.set(keyOf(pod), { workload, counts });
		workloads.set(workload, owner);
		failing.set(workload, (failing.get(workload) ?? 0) + Number(counts));
	}
	for (const { workload, message } of refusalsOf(lists)) {
		const [key, webhook] = [keyOf(workload), failedWebhookIn(message)];
		workloads.set(key, workload);
		link(`Creation/${key}`, key);
		if (webhook !== undefined) {
			link(`Webhook/${webhook}`, `Creation/${key}`);
		}
	}
	linkPods(lists, unwell, lost, link);
	linkLostNodes(lists, lost, link);
	linkAttachments(lists, lost, link);
	linkDrivers(lists, link);
	linkSelectors(lists, unwell, link);
	linkServiceUsers(lists, link);
	linkApiUsers(lists, link);
	return { edges, pods, failing, workloads };
});
