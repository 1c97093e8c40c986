import { t } from '../../base/localize.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import type { Step } from '../../model/action.ts';
import { withReplacement } from '../../model/anchor.ts';
import type { Finding } from '../../model/finding.ts';
import { fieldOf, type KubeObject } from '../../model/kubernetes.ts';
import { findSuspects } from '../../kubernetes/analysis/applications/container-fault.ts';
import type {
	ApplicationFacts,
	ContainerFault,
	Suspect,
} from '../../kubernetes/analysis/applications/container-fault.ts';
import {
	findConfigurationFault,
	findCrash,
	findMemoryFault,
	findStartFault,
} from '../../kubernetes/analysis/applications/exit-faults.ts';
import { findProbeFault } from '../../kubernetes/analysis/applications/probe-faults.ts';
import { containerAnchor } from '../../kubernetes/analysis/applications/template-anchor.ts';
import { lastWordsOf } from '../../kubernetes/analysis/backends.ts';
import {
	areBarePods,
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	podsInWords,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { etcdSetsIn } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { keyOf, namedOf, topWorkload, type Named } from '../../kubernetes/analysis/lookup.ts';
import { controllerOf } from '../../kubernetes/analysis/owners.ts';
import { isRunning } from '../../kubernetes/analysis/pods.ts';
import { findBadRollout, type BadRollout } from '../../kubernetes/analysis/workloads/bad-rollout.ts';
import { joinSteps, maxJoined, repairPod, shortName } from '../../kubernetes/steps/object-steps.ts';
import { describeRollout, rollBackFirst } from '../../kubernetes/steps/rollout-steps.ts';

const variants = {
	probe: () => ({ id: 'kubernetes/probe-does-not-pass', title: t('Container probe is failing') }),
	memory: () => ({ id: 'kubernetes/memory-exceeded', title: t('Container is running out of memory') }),
	crash: () => ({ id: 'kubernetes/container-fails', title: t('Container is crashing or cannot start') }),
};

const effects = {
	restarts: (isOne: boolean, pods: string) =>
		isOne ? t('{0} keeps restarting', pods) : t('{0} keep restarting', pods),
	'is-unready': (isOne: boolean, pods: string) => (isOne ? t('{0} is not ready', pods) : t('{0} are not ready', pods)),
	'cannot-start': (_isOne: boolean, pods: string) => t('{0} cannot start', pods),
};

/** The first that applies says why a container does not serve. */
const judges: readonly ((suspect: Suspect, facts: ApplicationFacts) => ContainerFault | undefined)[] = [
	findMemoryFault,
	findStartFault,
	findConfigurationFault,
	(suspect, facts) => only('restarts', findProbeFault(suspect, facts)),
	findCrash,
	findProbeFault,
];

/** One container of the pods of a controller. */
interface Failure extends Suspect {
	readonly fault: ContainerFault;
	readonly workload: Named;
	readonly findings: readonly Finding[];
	/** Those of `findings` that are about the pods themselves. */
	readonly ofPods: readonly Finding[];
	readonly links: readonly string[];
	readonly rollout?: BadRollout | undefined;
}

/**
 * A container keeps restarting, is not ready or cannot start. The cause names its probe, its memory limit, its command or the
 * last error in its log. It recognizes a port that two containers use, and an address that no Service has.
 */
export default cause({
	id: 'kubernetes/container-fails',
	title: 'Container is crashing or cannot start',
	variants: () => Object.values(variants).map(each => each()),
	needs: ['pods', 'now'],
	uses: [...dependencyFacts, 'podLogs', 'replicaSets'],
	acceptsPartial: true,
	explains: dependentChecks,
	*find(facts, findings) {
		const byPod = Map.groupBy(
			findings.flatMap(finding => (finding.pods ?? []).map(name => ({ finding, key: keyOfPod(finding, name) }))),
			({ key }) => key,
		);
		// A member of etcd has causes of its own, and no step here may restart it.
		const members = new Set(etcdSetsIn([], facts.pods.objects).flatMap(({ pods }) => pods));
		const all = findSuspects(facts).filter(({ pod }) => !members.has(pod));
		const alike = Map.groupBy(all, ({ pod, status }) =>
			[pod.metadata.namespace, controllerOf(pod)?.name ?? keyOf(pod), status.name].join(' '),
		);
		const failures = [...alike.values()].flatMap((suspects): Failure[] => {
			const judged = judgeBest(suspects, facts);
			if (!judged) {
				return [];
			}
			const pods = suspects.map(({ pod }) => pod);
			const isOwn = ({ data }: Finding): boolean =>
				(fieldOf(data, 'container') ?? judged.status.name) === judged.status.name;
			const ofPods = pods.flatMap(pod => byPod.get(keyOf(pod)) ?? []).map(({ finding }) => finding);
			const own = [...new Set(ofPods)].filter(isOwn);
			const { findings: following, links } = dependentsOf(facts, findings, pods);
			const workload = topWorkload(facts, namedOf(judged.pod));
			// Without a finding about them, the pods are still starting.
			return own.length === 0
				? []
				: [{ ...judged, workload, links, ofPods: own, findings: [...own, ...following.filter(isOwn)] }];
		});
		// What the cluster depends on, such as a webhook, has a cause of its own, and so has a Service that an error names.
		const groups = Map.groupBy(failures, each =>
			each.links.length > 0 || each.workload.namespace === 'kube-system' || each.fault.service
				? each
				: each.fault.because,
		);
		for (const [first, ...others] of groups.values()) {
			if (first) {
				yield explain(first, [first, ...others], facts);
			}
		}
	},
});

function only(effect: ContainerFault['effect'], fault: ContainerFault | undefined): ContainerFault | undefined {
	return fault?.effect === effect ? fault : undefined;
}

function keyOfPod({ subject }: Finding, name: string): string {
	return keyOf({ kind: 'Pod', namespace: subject.kind === 'object' ? subject.namespace : undefined, name });
}

/** Replicas fail alike, but only one has its log read, and some lack events. */
function judgeBest(
	suspects: readonly Suspect[],
	facts: ApplicationFacts,
): (Suspect & Pick<Failure, 'fault'>) | undefined {
	const hasLastWords = ({ pod, status }: Suspect): boolean =>
		lastWordsOf(facts.podLogs ?? [], pod, status.name) !== undefined;
	for (const judge of judges) {
		let vague;
		for (const suspect of suspects) {
			const fault = judge(suspect, facts);
			if (fault && !fault.isVague) {
				return { ...suspect, fault };
			}
			if (fault && (!vague || hasLastWords(suspect))) {
				vague = { ...suspect, fault };
			}
		}
		if (vague) {
			return vague;
		}
	}
	return undefined;
}

function explain(first: Failure, all: readonly Failure[], facts: ApplicationFacts): Proposed {
	const { kind, effect, because, isVague = false, service, needsDns } = first.fault;
	const workloads = [...new Map(all.map(({ workload }) => [keyOf(workload), workload])).values()];
	// A Service or DNS that fails is no fault of the new revision.
	const shown = all
		.slice(0, maxJoined)
		.map(each =>
			each.fault.service || each.fault.needsDns ? each : { ...each, rollout: findBadRollout(facts, each.pod) },
		);
	const anchorOf = ({ pod, status, fault }: Failure) => {
		const found = containerAnchor(facts, pod, status.name, ...fault.field);
		return found && withReplacement(found, fault.replacement);
	};
	const anchor = anchorOf(first);
	const [ofPods, ids] = [all.flatMap(each => each.ofPods), Object.values(variants).map(each => each().id)];
	return {
		variant: variants[kind](),
		about: workloadsInWords(workloads),
		effect: effects[effect](areBarePods(workloads) && workloads.length === 1, podsInWords(workloads)),
		because,
		evidence: [...new Set(shown.flatMap(describe)), ...first.links],
		action: joinSteps(shown.flatMap(each => listSteps(each, facts))),
		impact: 'workloads',
		layer: 'workloads',
		isFallback: isVague,
		isSymptom: service !== undefined,
		...(anchor && { anchor }),
		anchors: all.flatMap(each => (each.fault.field.length > 0 && anchorOf(each)) || []),
		explains: [...new Set(all.flatMap(({ findings }) => findings))],
		// Any other cause of these pods knows more: their node, their webhook, or what they have in common.
		followsFrom: other =>
			(needsDns === true && breaksDns(other)) ||
			explainsService(other, service) ||
			(!ids.includes(other.id) && ofPods.every(each => other.findings.includes(each))),
	};
}

function breaksDns({ id, proposed }: Candidate): boolean {
	const isOfServers = proposed.breaks?.some(({ program }) => program === 'coredns') === true;
	return isOfServers || /^kubernetes\/dns-(?:down|address-wrong|service-missing)$/.test(id);
}

function explainsService({ findings }: Candidate, service: KubeObject | undefined): boolean {
	const isAbout = ({ subject }: Finding, key: string): boolean =>
		subject.kind === 'object' && keyOf({ ...subject, kind: subject.kindName }) === key;
	return service !== undefined && findings.some(each => isAbout(each, keyOf(service)));
}

function describe({ pod, status, fault, rollout }: Failure): string[] {
	return [
		t('Pod {0}, container {1}: {2}', shortName(pod), status.name, fault.detail),
		...(fault.evidence ?? []),
		...(rollout ? describeRollout(rollout) : []),
	];
}

function listSteps({ pod, status, fault, rollout }: Failure, facts: ApplicationFacts): Step[] {
	const own = fault.steps();
	// A known value keeps the rest of the new revision.
	if (rollout && !own.some(({ changes }) => changes)) {
		return rollBackFirst([rollout], own);
	}
	const log = { container: status.name, isPrevious: fault.effect === 'restarts' && isRunning(status) };
	return own.length === 0 || fault.isVague
		? [...own, ...(fault.effect === 'cannot-start' ? [] : repairPod(facts, pod, { log }))]
		: own;
}
