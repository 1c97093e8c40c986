import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../base/name-list.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { manual } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding } from '../../model/finding.ts';
import { conditionOf, conditionsOf, isRow, textOf, type Condition, type KubeObject } from '../../model/kubernetes.ts';
import { startMs } from '../../kubernetes/analysis/backends.ts';
import { explainThreshold } from '../../kubernetes/analysis/components/eviction-threshold.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
	areBarePods,
} from '../../kubernetes/analysis/dependents.ts';
import { describeKubeletDisks, findFullDisks } from '../../kubernetes/analysis/full-disks.ts';
import { pressures } from '../../kubernetes/analysis/node-conditions.ts';
import { aboutNode, stoppedBy } from '../../kubernetes/analysis/node-symptoms.ts';
import { networkFailureOf } from '../../kubernetes/analysis/pod-network.ts';
import { nodeNameOf, staticComponents } from '../../kubernetes/analysis/pods.ts';
import { displacedPods } from '../../kubernetes/analysis/workloads/stalls.ts';
import { isOlder } from '../../kubernetes/analysis/time.ts';

const ofNode: readonly CheckId[] = [
	'kubernetes/node-under-pressure',
	'kubernetes/node-problem-events',
	'kubernetes/node-usage-high',
];

/** The kubelet runs, and reports that its node is not ready or is under pressure. */
export default cause({
	id: 'kubernetes/node-unfit',
	title: 'Node cannot run its pods',
	needs: ['nodes', 'now'],
	uses: [...dependencyFacts, 'hosts', 'kubeletAccess'],
	acceptsPartial: true,
	explains: [...dependentChecks, ...ofNode, 'host/disk-full'],
	*find(facts, findings) {
		const unfit = facts.nodes.objects.flatMap(node => {
			const condition = faultOf(node, facts.now);
			return condition ? [{ node, condition }] : [];
		});
		for (const [type, all] of Map.groupBy(unfit, ({ condition }) => condition.type)) {
			const names = all.map(({ node }) => node.metadata.name);
			const [known, where] = [new Set(names), namesOf(names)];
			const [since = ''] = all.map(({ condition }) => condition.lastTransitionTime).sort();
			const evicted = (facts.pods?.objects ?? []).filter(
				pod => textOf(pod, 'status', 'reason') === 'Evicted' && known.has(nodeNameOf(pod) ?? ''),
			);
			const broken = [...all.map(({ node }) => node), ...evicted, ...displacedPods(facts, since)];
			const dependents = dependentsOf(facts, findings, broken);
			const stopped = stoppedBy(
				facts,
				all.map(({ node }) => node),
				dependents.workloads,
			);
			const message = wholeMessage(all[0]?.condition.message ?? '');
			const idle = type === 'Ready' ? t('No pod can start on {0}', where) : t('Pods are being evicted from {0}', where);
			const disks = type === 'DiskPressure' ? findFullDisks(facts.hosts ?? [], names) : undefined;
			const ofKubelets = type === 'DiskPressure' ? describeKubeletDisks(facts.kubeletAccess ?? [], names) : undefined;
			yield {
				about: where,
				effect: !areBarePods(stopped) ? t('Pods of {0} are missing', workloadsInWords(stopped)) : idle,
				because: disks?.because ?? ofKubelets ?? becauseOf(type, where, message),
				evidence: [t('{0}: {1}', names[0] ?? '', message), ...(disks?.evidence ?? []), ...dependents.links],
				action: [
					diagnoseHosts(t('Diagnose the node to find what is failing.'), names.slice(0, 10)),
					...(disks?.steps ?? [manual(remedyOf(type))]),
				],
				...(type === 'MemoryPressure' && explainThreshold(facts.hosts ?? [], names)),
				impact: stopped.length > 0 ? 'workloads' : 'load',
				layer: 'kubelet',
				// The host shows which of its components is down.
				followsFrom: other =>
					type === 'Ready' &&
					other.proposed.isObserved === true &&
					names.every(name => other.findings.some(each => isAgentDown(each, name))),
				explains: [
					...dependents.findings,
					...findings.filter(
						({ check, subject }) =>
							subject.kind === 'object' &&
							((ofNode.includes(check) && known.has(subject.name)) ||
								(check === 'host/disk-full' && disks?.hosts.includes(subject.name))),
					),
				],
			};
		}
	},
});

function isAgentDown(finding: Finding, node: string): boolean {
	const isAgent =
		!staticComponents.some(name => name === finding.data?.['component']) &&
		finding.data?.['component'] !== 'kube-proxy';
	return finding.check === 'host/component-down' && isAgent && aboutNode(finding, node);
}

function faultOf(node: KubeObject, now: number): Condition | undefined {
	const ready = conditionOf(node, 'Ready');
	if (ready?.status === 'True') {
		return conditionsOf(node).find(({ type, status }) => pressures.has(type) && status === 'True');
	}
	// A node that joins is not ready for a moment, and the pod network has its own cause.
	// A table prints NotReady without the reason, also for a kubelet that has stopped.
	const isFailing = ready?.status === 'False' && !isRow(node) && isOlder(now, node.metadata.creationTimestamp, startMs);
	return isFailing && networkFailureOf(node) === undefined ? ready : undefined;
}

function becauseOf(type: string, where: string, message: string): string {
	switch (type) {
		case 'DiskPressure':
			return t('the disk of {0} is short of space or inodes (DiskPressure)', where);
		case 'MemoryPressure':
			return t('the memory of {0} is almost used up (MemoryPressure)', where);
		case 'PIDPressure':
			return t('the process IDs of {0} are almost used up (PIDPressure)', where);
		default:
			return t('the kubelet on {0} is not ready: {1}', where, message.replace(/\.$/, ''));
	}
}

function remedyOf(type: string): string {
	switch (type) {
		case 'DiskPressure':
			return t(
				'Free space or inodes on the node, for example by deleting old logs and unused images. The node accepts pods again 5 minutes later.',
			);
		case 'MemoryPressure':
		case 'PIDPressure':
			return t(
				'Find the pod or process that uses the most, and limit it. The node accepts pods again 5 minutes later.',
			);
		default:
			return t('Fix what the kubelet reports, usually in the container runtime.');
	}
}
