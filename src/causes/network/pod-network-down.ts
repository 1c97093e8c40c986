import { formatRoughly } from '../../base/rough-duration.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../base/name-list.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { explainPodError } from '../../logs/explain.ts';
import { kubectl, manual } from '../../model/action.ts';
import type { Explanation } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf, covers, coversInDetail, type KubeObject } from '../../model/kubernetes.ts';
import { isStarting, startMs } from '../../kubernetes/analysis/backends.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { findAddressLeak } from '../../kubernetes/steps/leaked-addresses.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { controllerOf } from '../../kubernetes/analysis/owners.ts';
import {
	findSandboxLoss,
	isNetworkPlugin,
	networkFailureOf,
	usesPodNetwork,
} from '../../kubernetes/analysis/pod-network.ts';
import { containerStatusesOf, findPodsOnNode, isRunning, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { hasSandbox, isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { stallsOf, type Stall } from '../../kubernetes/analysis/workloads/stalls.ts';
import { isOlder } from '../../kubernetes/analysis/time.ts';
import { podsFaultOf } from '../../kubernetes/analysis/backend-fault.ts';
import { findUnsettledPods } from '../../kubernetes/analysis/workloads/unsettled-pods.ts';
import { onObject } from '../../kubernetes/steps/object-steps.ts';
import { installationOf } from '../../procedures/find-installation.ts';

interface NetworkFault extends Pick<Explanation, 'because' | 'evidence' | 'action'> {
	/** The effect if no workload waits. */
	readonly idle: string;
	readonly broken: readonly (KubeObject | string)[];
}

type ObjectFacts = Partial<Facts> & Pick<Facts, 'now'>;

/**
 * The network plugin or kube-proxy fails, or there are no free pod addresses. The agent of a node is named first, because
 * the other signs follow from it.
 */
export default cause({
	id: 'kubernetes/pod-network-down',
	title: 'Pod network is not working',
	needs: ['pods', 'nodes', 'now'],
	uses: [...dependencyFacts, 'podLogs', 'hosts', 'kubeadmConfig'],
	acceptsPartial: true,
	explains: dependentChecks,
	*find(facts, findings) {
		const named = [...agentFaults(facts), ...pluginFaults(facts), ...sandboxFaults(facts)];
		for (const { idle, broken, ...fault } of named.length > 0 ? named : lostSandboxFaults(facts)) {
			const { findings: explains, workloads } = dependentsOf(facts, findings, broken);
			const waiting = workloads.filter(({ name }) => name !== 'kube-proxy' && !isNetworkPlugin(name));
			yield {
				effect: waiting.length > 0 ? t('{0} cannot start', workloadsInWords(waiting)) : idle,
				...fault,
				impact: 'workloads',
				layer: 'kubelet',
				explains,
			};
		}
	},
});

function* agentFaults(facts: ObjectFacts): Generator<NetworkFault> {
	const failing = findUnsettledPods(facts.pods?.objects ?? []).filter(pod => {
		const owner = controllerOf(pod);
		if (
			owner?.kind !== 'DaemonSet' ||
			isPodReady(pod) ||
			!(owner.name === 'kube-proxy' || isNetworkPlugin(owner.name))
		) {
			return false;
		}
		const node = lookUp(facts, { kind: 'Node', name: nodeNameOf(pod) ?? '' });
		// The pod of a lost node is not ready either, but its containers still seem to be.
		const isReported = node
			? conditionOf(node, 'Ready')?.status === 'True' || networkFailureOf(node) !== undefined
			: !covers(facts.nodes) && containerStatusesOf(pod).some(({ ready }) => !ready);
		return isReported && pod.metadata.deletionTimestamp === undefined && !isStarting(pod, facts.now);
	});
	for (const [name = '', pods] of Map.groupBy(failing, pod => controllerOf(pod)?.name)) {
		const fault = podsFaultOf(facts, pods, []);
		const where = namesOf(pods.map(pod => nodeNameOf(pod) ?? ''));
		if (fault) {
			const isProxy = name === 'kube-proxy';
			yield {
				idle: isProxy ? t('Services are not updated on {0}', where) : t('New pods get no network on {0}', where),
				because: isProxy
					? t('kube-proxy is failing: {0}', fault.reason)
					: t('the network plugin {0} is failing on {1}: {2}', name, where, fault.reason),
				evidence: fault.evidence,
				action: fault.steps,
				broken: pods,
			};
		}
	}
}

function* pluginFaults(facts: ObjectFacts): Generator<NetworkFault> {
	const { nodes, now } = facts;
	const without = (nodes?.objects ?? []).filter(
		node => networkFailureOf(node) !== undefined && isOlder(now, node.metadata.creationTimestamp, 2 * startMs),
	);
	const [first] = without;
	const names = without.map(({ metadata }) => metadata.name);
	if (first) {
		yield {
			idle: t('New pods get no network'),
			because: t('no network plugin is working on {0}', namesOf(names)),
			evidence: [
				t('{0}: {1}', first.metadata.name, wholeMessage(networkFailureOf(first) ?? '')),
				...describeConfiguration(facts, first.metadata.name),
			],
			action: [
				manual(
					t(
						'Install the network plugin, or restart its pod on {0}. It writes its configuration to /etc/cni/net.d.',
						namesOf(names),
					),
					{
						calls: [kubectl('get', 'daemonsets', '--all-namespaces')],
					},
				),
			],
			broken: names.map(name => `Network/${name}`),
		};
	}
}

/** Source: the IPAM errors of host-local, Calico, Cilium, Whereabouts and the Amazon VPC plugin. */
const noAddress =
	/no IP addresses available|failed to assign an IP address|range is full|no (?:more )?(?:free|available) (?:IPs?\b|addresses)|No more free affine blocks|Could not allocate IP/i;

function* sandboxFaults(facts: ObjectFacts): Generator<NetworkFault> {
	const stalls = stallsOf(facts).filter(
		({ stage, message }) => stage === 'sandbox' && /network|\bcni\b/i.test(message) && !/\bpull/.test(message),
	);
	const faultOf = ({ message }: Stall): string | undefined =>
		noAddress.test(message) ? 'full' : explainPodError(message)?.because;
	for (const [fault, all] of Map.groupBy(stalls, faultOf)) {
		const isFull = fault === 'full';
		const names = [...new Set(all.map(({ pod }) => nodeNameOf(pod) ?? ''))];
		// A plugin that starts fails some first attempts.
		const first = all.find(({ pod }) => isFull || !isStarting(pod, facts.now));
		if (first) {
			const found = isFull ? explainFullRange(first, names, facts) : explainPluginError(first, names, facts);
			yield {
				...found,
				idle: t('New pods get no network'),
				evidence: [
					t('Pod {0}: {1}', first.pod.metadata.name, wholeMessage(first.message)),
					...describeConfiguration(facts, nodeNameOf(first.pod)),
					...found.evidence,
				],
				broken: names.map(name => `Network/${name}`),
			};
		}
	}
}

type SandboxFault = Pick<NetworkFault, 'because' | 'evidence' | 'action'>;

function explainPluginError({ message }: Stall, names: readonly string[], facts: ObjectFacts): SandboxFault {
	const known = explainPodError(message);
	return {
		because: known
			? t('the network plugin is failing on {0}: {1}', namesOf(names), known.because)
			: t('the network plugin is failing on {0}', namesOf(names)),
		evidence: [],
		action: [
			...(known?.steps(installationOf(facts)) ?? [
				manual(t('Fix what the message reports, in the network plugin or in /etc/cni/net.d.')),
			]),
			diagnoseHosts(t('Diagnose the node to find what is failing.'), names.slice(0, 10)),
		],
	};
}

/** The number of pods tells a full range from addresses that were not released. */
function explainFullRange({ pod, message }: Stall, names: readonly string[], facts: ObjectFacts): SandboxFault {
	const node = nodeNameOf(pod) ?? '';
	const because = t('there are no free pod IP addresses on {0}', namesOf(names));
	const holders = findPodsOnNode(facts.pods?.objects ?? [], node).filter(
		each => usesPodNetwork(each) && hasSandbox(each),
	);
	const isCounted = coversInDetail(facts.pods);
	const leak = isCounted ? findAddressLeak(message, node, holders.length) : undefined;
	if (leak) {
		return { because, evidence: [leak.evidence], action: leak.steps };
	}
	const text = t(
		'Move pods to other nodes, or enlarge the address range. If a node has few pods, its network plugin has not released old addresses.',
	);
	return {
		because,
		evidence: isCounted ? [t('Pods on {0} that have an address: {1}.', node, holders.length)] : [],
		action: [manual(text), ...(explainPodError(message)?.steps(installationOf(facts)) ?? [])],
	};
}

/** Fewer pods can each lack a volume. Quorum default. */
const minLostPods = 3;

/** Without events: pods in the network of the host have started again on a node, but no other pod has. */
function* lostSandboxFaults(facts: ObjectFacts): Generator<NetworkFault> {
	const all = facts.pods?.objects ?? [];
	const explained = new Set(stallsOf(facts).map(({ pod }) => pod));
	const lost = findUnsettledPods(all).filter(pod => {
		const since = findSandboxLoss(pod);
		return since && isOlder(facts.now, since, 5 * startMs) && usesPodNetwork(pod) && !explained.has(pod);
	});
	const names = [...new Set(lost.map(pod => nodeNameOf(pod) ?? ''))].filter(name => {
		const started = findPodsOnNode(all, name).filter(pod => containerStatusesOf(pod).some(isRunning));
		return started.length > 0 && !started.some(usesPodNetwork);
	});
	const pods = lost.filter(pod => names.includes(nodeNameOf(pod) ?? ''));
	const [first] = pods;
	if (first && pods.length >= minLostPods) {
		yield {
			idle: t('New pods get no network'),
			because: t('no pod on {0} has regained its network', namesOf(names)),
			evidence: [t('{0} pods have lost their sandbox. Only pods with hostNetwork are running there.', pods.length)],
			action: [
				manual(t('Check that the network plugin is installed and runs. The events of a pod show its error.'), {
					calls: [kubectl('get', 'daemonsets', '--all-namespaces'), onObject('describe', first)],
				}),
			],
			broken: pods,
		};
	}
}

/** A runtime uses only the first file of its folder. */
function describeConfiguration({ hosts = [] }: ObjectFacts, node: string | undefined): string[] {
	const { name = '', state } = machinesOf(hosts).find(each => each.state.nodeName === node) ?? {};
	const file = state?.stamps?.find(({ path }) => /^\/etc\/cni\/net\.d\/.*\.(?:conf|conflist|json)$/.test(path));
	if (!state || !file) {
		return [];
	}
	const age = formatRoughly(state.now - file.changedAt);
	return [t('The first network configuration on {0} is {1}. It changed {2} ago.', name, file.path, age)];
}
