import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Candidate } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { manual } from '../../model/action.ts';
import type { Explanation } from '../../model/cause.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { covers, numberOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { podFailureOf } from '../../kubernetes/analysis/backends.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
	areBarePods,
} from '../../kubernetes/analysis/dependents.ts';
import { isControlPlane } from '../../kubernetes/analysis/nodes.ts';
import { controlPlanePods, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { flagAnchor } from '../../kubernetes/analysis/problem.ts';
import { isPodReady, lacksPods } from '../../kubernetes/analysis/recovery.ts';
import { deploymentsWithoutPods } from '../../kubernetes/analysis/workloads/silent-workloads.ts';
import { describeIdleControllers } from '../../kubernetes/analysis/workloads/instances.ts';
import { schedulerOf, unseenPods } from '../../kubernetes/analysis/workloads/stalls.ts';
import { acceptsWrites } from '../../kubernetes/analysis/state.ts';
import { installationOf } from '../../procedures/find-installation.ts';

const ofPod: readonly CheckId[] = [
	'kubernetes/control-plane-pod-crashing',
	'kubernetes/control-plane-pod-not-ready',
	'kubernetes/control-plane-pod-missing',
];
const lost = 'kubernetes/leader-lost';

/**
 * The scheduler or the controller manager does not renew its Lease, or no scheduler handles the `schedulerName` of pods.
 * This also works if the component is not a pod.
 */
export default cause({
	id: 'kubernetes/controller-stopped',
	title: 'Scheduler or controller manager is not working',
	needs: ['now'],
	uses: [...dependencyFacts, 'leases', 'podLogs', 'apiServerHealth'],
	acceptsPartial: true,
	explains: [...dependentChecks, ...ofPod, lost],
	*find(facts, findings) {
		if (!acceptsWrites(facts)) {
			return;
		}
		const leaseOf = (name: string): Finding[] =>
			findings.filter(({ check, subject }) => check === lost && subject.kind === 'object' && subject.name === name);
		const unseen = Map.groupBy(unseenPods(facts.pods?.objects ?? []), schedulerOf);
		const stopped = [
			{ name: 'kube-controller-manager', waiting: [...unobserved(facts), ...deploymentsWithoutPods(facts, facts.now)] },
			{ name: 'kube-scheduler', waiting: unseen.get('default-scheduler') ?? [] },
			...[...unseen].flatMap(([name, waiting]) => (name === 'default-scheduler' ? [] : [{ name, waiting }])),
		];
		for (const { name, waiting } of stopped) {
			const lease = leaseOf(name);
			const isManager = name === 'kube-controller-manager';
			if (isManager && lease.length === 0) {
				continue;
			}
			const { findings: own, workloads, links } = dependentsOf(facts, findings, waiting);
			const unhandled = own.filter(({ check }) => check === 'kubernetes/pods-not-scheduled');
			const [sign] = [...lease, ...unhandled];
			if (!sign) {
				continue;
			}
			const { evidence, ...reason } = reasonOf(facts, name, lease.length > 0);
			const idle = describeIdleControllers([name]) ?? t('New pods are not scheduled');
			const isOwn = ({ check, anchor }: Finding): boolean =>
				ofPod.includes(check) && anchor?.kind === 'flag' && anchor.component === name;
			yield {
				about: name,
				effect:
					!areBarePods(workloads) && !isManager
						? t('Pods of {0} are not scheduled', workloadsInWords(workloads))
						: idle,
				...reason,
				evidence: [sign.message, ...evidence, ...links],
				impact: 'workloads',
				layer: 'controllers',
				// A log or a host shows why.
				followsFrom: other =>
					isOfComponent(other) &&
					other.findings.some(each => (lease.length > 0 ? lease.includes(each) : each.data?.['component'] === name)),
				explains: [...lease, ...own, ...findings.filter(isOwn)],
			};
		}
	},
});

function isOfComponent({ id, proposed }: Candidate): boolean {
	return proposed.isObserved === true || id === 'kubernetes/component-exits' || id === 'kubernetes/component-idle';
}

/** Workloads whose last change no controller has seen, and namespaces that none deletes. */
function unobserved({ deployments, statefulSets, daemonSets, namespaces }: Partial<Facts>): KubeObject[] {
	const workloads = [deployments, statefulSets, daemonSets].flatMap(list => list?.objects ?? []);
	return [
		...workloads.filter(
			each =>
				(numberOf(each, 'status', 'observedGeneration') ?? 0) < (each.metadata.generation ?? 0) && lacksPods(each),
		),
		...(namespaces?.objects.filter(
			each => each.metadata.deletionTimestamp && !textOf(each, 'status', 'conditions', 0, 'type'),
		) ?? []),
	];
}

type Reason = Pick<Explanation, 'because' | 'evidence' | 'action' | 'anchor'>;

function reasonOf(facts: Partial<Facts>, name: string, hasLostLease: boolean): Reason {
	if (!name.startsWith('kube-')) {
		const action = [manual(t('Start that scheduler, or remove schedulerName from the pod templates.'))];
		return { because: t('no scheduler named {0} is handling them', name), evidence: [], action };
	}
	const pods = controlPlanePods(facts.pods?.objects ?? [], name);
	const hosts = facts.nodes?.objects.filter(isControlPlane).map(({ metadata }) => metadata.name) ?? [];
	const inspect = diagnoseHosts(t('Find out why {0} is not working.', name), hosts);
	const anchor = flagAnchor(name);
	const [first] = pods;
	if (first && !pods.some(isPodReady)) {
		const { words, detail } = podFailureOf(facts, first);
		const evidence = detail ? [t('Pod {0}: {1}', first.metadata.name, detail)] : [];
		return { because: t('{0} {1}', name, words), evidence, action: [inspect], anchor };
	}
	const bare = hasLostLease && !first ? listStaticPodNodes(facts) : [];
	if (bare.length > 0) {
		const path = `/etc/kubernetes/manifests/${name}.yaml`;
		return {
			because: t('{0} has no pod on {1}', name, namesOf(bare)),
			evidence: [t('The kubelet creates the pod of {0} from {1}, which is probably missing or invalid.', name, path)],
			action: [inspect],
			anchor,
		};
	}
	const start = manual(t('Start {0}, or restart it if it hangs. On a managed cluster, contact the provider.', name));
	return {
		because: hasLostLease
			? t('{0} has stopped: no instance renews its lease', name)
			: t('{0} is not handling them', name),
		evidence: [],
		action: hosts.length > 0 ? [inspect, start] : [start],
		anchor,
	};
}

/** The nodes with a ready pod of kubeadm's API server. The pods of the other components belong beside it. */
function listStaticPodNodes(facts: Partial<Facts>): string[] {
	if (installationOf(facts).kind !== 'kubeadm' || !covers(facts.pods, 'kube-system')) {
		return [];
	}
	return controlPlanePods(facts.pods?.objects ?? [], 'kube-apiserver')
		.filter(isPodReady)
		.flatMap(pod => nodeNameOf(pod) ?? []);
}
