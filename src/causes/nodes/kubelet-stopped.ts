import { listOwnNames, machinesOf } from '../../host/analysis/machine.ts';
import { conditionOf, type KubeObject } from '../../model/kubernetes.ts';
import { namesOf } from '../../base/name-list.ts';
import {
	areBarePods,
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import {
	aboutNode,
	explainsAlarm,
	findLastReport,
	nodeOfLog,
	nodeSymptoms,
	stoppedBy,
} from '../../kubernetes/analysis/node-symptoms.ts';
import { isAuthorizationError } from '../../kubernetes/analysis/components/kubelet-errors.ts';
import { runsEtcd } from '../../kubernetes/analysis/nodes.ts';
import { acceptsWrites } from '../../kubernetes/analysis/state.ts';
import { manualCause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { manual, onHost, type ManualStep } from '../../model/action.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import type { Finding } from '../../model/finding.ts';

/** More nodes have a common reason, which these show. */
const maxHosts = 3;
/** A collector can copy a log from the disk. The kubelet returns its lines without this prefix. */
const ofFile = /^\S+ std(?:out|err) [FP] /;

/** A Node is Unknown because its kubelet has stopped reporting. Its pods may still run. */
export default manualCause({
	id: 'kubernetes/kubelet-stopped',
	title: 'Kubelet has stopped reporting',
	needs: ['nodes'],
	uses: [...dependencyFacts, 'podLogs', 'apiServerHealth', 'leases', 'now', 'hosts'],
	acceptsPartial: true,
	explains: [...nodeSymptoms, ...dependentChecks],
	*find(facts, findings) {
		const { nodes, podLogs = [], pods } = facts;
		const isLate = (name: string) =>
			findings.some(
				({ check, subject }) =>
					check === 'kubernetes/node-lease-stale' && subject.kind === 'object' && subject.name === name,
			);
		// A kubelet that returns logs runs, even if an API server without etcd does not accept its reports.
		const responds = (name: string) =>
			podLogs.some(log => log.lines.some(line => !ofFile.test(line)) && nodeOfLog(log, pods) === name);
		const late = nodes.objects.filter(
			node => conditionOf(node, 'Ready')?.status === 'Unknown' || isLate(node.metadata.name),
		);
		const stopped = late.filter(node => !responds(node.metadata.name));
		// If most kubelets cannot report, the control plane may not accept their reports.
		if (late.length > 1 && 2 * late.length > nodes.objects.length && !(facts.leases && acceptsWrites(facts))) {
			return;
		}
		const lead = t('If the kubelet is still down, start it.');
		const symptoms = findings.filter(({ check }) => nodeSymptoms.includes(check));
		const refusing = podLogs.filter(({ lines }) => lines.some(isAuthorizationError)).map(log => nodeOfLog(log, pods));
		const running = late.filter(
			node =>
				conditionOf(node, 'Ready')?.status === 'Unknown' &&
				!stopped.includes(node) &&
				!refusing.includes(node.metadata.name),
		);
		if (running.length > 0 && acceptsWrites(facts)) {
			yield pointToRunning(running, symptoms);
		}
		// A workload can have pods on several workers. Each etcd member has its own place in the order of actions, unless
		// all kubelets have stopped, which is one fault. A host that was read replaces only the cause of its own node.
		const areAll = stopped.length === nodes.objects.length;
		const read = machinesOf(facts.hosts ?? []).flatMap(listOwnNames);
		const findGroup = (node: KubeObject): KubeObject | 'unread' | 'workers' => {
			if (areAll && !read.includes(node.metadata.name)) {
				return 'unread';
			}
			return runsEtcd(node) ? node : 'workers';
		};
		for (const group of Map.groupBy(stopped, findGroup).values()) {
			const names = group.map(({ metadata }) => metadata.name);
			const hosts = chooseHosts(group);
			const ready = group[0] && conditionOf(group[0], 'Ready');
			const silentMs = ready?.status === 'Unknown' ? (facts.now ?? NaN) - Date.parse(ready.lastTransitionTime) : NaN;
			const dependents = dependentsOf(facts, findings, group);
			const workloads = stoppedBy(facts, group, dependents.workloads);
			const own = symptoms.filter(finding => names.some(each => aboutNode(finding, each)));
			yield {
				...(!areBarePods(workloads) && { effect: t('Pods of {0} are missing', workloadsInWords(workloads)) }),
				about: namesOf(names),
				because: describeSilence(names),
				evidence: [
					silentMs >= 0
						? t(
								'It has been silent for at least {0}. Containers on the node may still be running.',
								formatRoughly(silentMs),
							)
						: t('It is not renewing its lease. Containers on the node may still be running.'),
					...dependents.links,
				],
				action: [
					diagnoseHosts(
						t('Find out why: the kubelet may have stopped, or may be unable to reach the API server.'),
						hosts,
					),
					...hosts.map(host =>
						manual(lead, {
							host,
							intent: { to: 'start', component: 'kubelet', lead },
							results: [{ kind: 'ready', of: `Node/${host}` }],
							calls: [onHost('systemctl', 'start', 'kubelet')],
						}),
					),
				],
				impact: workloads.length > 0 ? 'workloads' : 'redundancy',
				isPointer: true,
				breaks: names.map(node => ({ program: 'kubelet', node })),
				// A lease that cannot be written says nothing about its kubelet. Marking a Node needs a write, too.
				followsFrom: other => ready?.status !== 'Unknown' && explainsAlarm(other),
				reliesOn: { nodes: names, silentKubelets: names },
				span: { since: Math.min(...names.map(each => findLastReport(facts, each))) },
				explains: [...new Set([...own, ...dependents.findings])],
			};
		}
	},
});

/** A kubelet remembers for five minutes who may read its logs, so it returns them even if it has lost its API server. */
function pointToRunning(nodes: readonly KubeObject[], symptoms: readonly Finding[]): Proposed<ManualStep> {
	const names = nodes.map(({ metadata }) => metadata.name);
	return {
		because: describeSilence(names),
		evidence: [
			t(
				'The kubelet on {0} still returns logs, so it is running. It may be unable to reach its API server.',
				namesOf(names),
			),
		],
		action: [diagnoseHosts(t('Diagnose the node to find what is failing.'), chooseHosts(nodes))],
		impact: 'redundancy',
		isFallback: true,
		isPointer: true,
		misses: names.map(node => ({ program: 'kube-apiserver', node })),
		followsFrom: other => names.every(name => breaksMember(other, name)),
		reliesOn: { nodes: names, silentKubelets: names },
		explains: symptoms.filter(finding => names.some(name => aboutNode(finding, name))),
	};
}

/** The API server of a node uses the etcd member beside it. */
function breaksMember({ proposed, findings }: Candidate, node: string): boolean {
	return proposed.impact !== 'load' && findings.some(each => each.subject.kind === 'member' && aboutNode(each, node));
}

function describeSilence(names: readonly string[]): string {
	return names.length === 1
		? t('the kubelet on {0} has stopped reporting', namesOf(names))
		: t('the kubelets on {0} have stopped reporting', namesOf(names));
}

function chooseHosts(nodes: readonly KubeObject[]): string[] {
	const workers = nodes.filter(node => !runsEtcd(node)).slice(0, maxHosts);
	return [...nodes.filter(runsEtcd), ...workers].map(({ metadata }) => metadata.name);
}
