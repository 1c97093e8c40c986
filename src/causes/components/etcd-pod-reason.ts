import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { proposeReason } from '../../host/reasons/propose-reason.ts';
import { explainError, explainLog, type LogReason } from '../../logs/explain.ts';
import { findStartFailure } from '../../logs/start-failure.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf, textOf, type StatefulSetEtcd } from '../../model/kubernetes.ts';
import { endWords } from '../../kubernetes/analysis/endings.ts';
import { isRunning, type DownPod } from '../../kubernetes/analysis/etcd/etcd-pod-states.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { describeStep, editStep, kubectlIn, logStep, noPlanText } from '../../procedures/stateful-set.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';

/** Why one pod does not work. */
export interface PodReason {
	readonly because: string;
	readonly evidence: readonly string[];
	readonly action: readonly ManualStep[];
	/** It waits for other members or pods, so another reason is better. */
	readonly isWaiting?: boolean;
}

type PodFacts = Partial<Pick<Facts, 'podLogs' | 'kubeEvents'>>;

/** `name` is what the sentence calls the pod. */
export function reasonOfPod(down: DownPod, name: string, set: StatefulSetEtcd, facts: PodFacts): PodReason {
	const { member, pod, message } = down;
	const evidence = [message];
	const describe = (text: string): ManualStep[] => [describeStep(set, member.pod, text)];
	switch (down.state) {
		case 'scaled-away':
			return {
				because: t('the StatefulSet is scaled to {0}, which leaves {1} without a pod', set.replicas ?? 0, name),
				evidence,
				action: [
					manual(
						t('Start the missing members again with their volumes. Also set the number in the chart or operator.'),
						{
							calls: [kubectlIn(set, 'scale', 'statefulset', set.name, `--replicas=${set.members.length}`)],
						},
					),
				],
			};
		case 'missing': {
			const refusal = lastWarning(facts, set.uid, reason => reason === 'FailedCreate');
			const calls = [kubectlIn(set, 'describe', 'statefulset', set.name)];
			return {
				because: refusal ? t('{0} cannot be created: {1}', name, refusal) : t('the pod of {0} does not exist', name),
				evidence,
				action: [manual(t('Fix what keeps the StatefulSet from creating the pod.'), { calls })],
				isWaiting: refusal === undefined,
			};
		}
		case 'terminating':
			return {
				because: t('the pod of {0} is terminating', name),
				evidence,
				action: describe(t('Wait for the new pod. If it does not come, check the node. Do not force the deletion.')),
			};
		case 'unscheduled':
			return {
				because: t('{0} cannot be scheduled: {1}', name, clause(pod && conditionOf(pod, 'PodScheduled')?.message)),
				evidence: [],
				action: describe(t('Provide the node or the volume that the pod requires.')),
			};
		case 'node-lost': {
			const node = (pod && nodeNameOf(pod)) ?? '';
			return {
				because: t('the node {0} of {1} is not ready', node, name),
				evidence,
				action: describe(t('Bring the node {0} back. Do not force the deletion of the pod.', node)),
			};
		}
		case 'waiting':
			return reasonOfWaiting(down, name, set, facts);
		default:
			return reasonInLog(down, name, set, facts);
	}
}

function reasonOfWaiting(down: DownPod, name: string, set: StatefulSetEtcd, facts: PodFacts): PodReason {
	const { member, pod, message } = down;
	const error =
		down.container?.waiting?.message || lastWarning(facts, pod?.metadata.uid, reason => reason !== 'FailedScheduling');
	const known = error ? explainError(error, 'kubelet') : undefined;
	const remedy = known && known.steps({ kind: 'statefulSet', set })[0]?.text;
	return {
		because: error ? t('{0} cannot start: {1}', name, known?.because ?? clause(error)) : t('{0} is starting', name),
		evidence: [message],
		action: [
			describeStep(set, member.pod, remedy ?? t('If the pod does not start, fix what its events name.')),
			...(error ? replaceSteps(down, set) : []),
		],
		isWaiting: !error,
	};
}

function reasonInLog(down: DownPod, name: string, set: StatefulSetEtcd, facts: PodFacts): PodReason {
	const { member, container, state, message } = down;
	const containerName = container?.name ?? member.container;
	const isEtcd = containerName === member.container;
	const who = isEtcd ? name : t('container {0} of {1}', containerName, name);
	const isCrash = state === 'crashing';
	const readLog = logStep(set, member.pod, containerName, isCrash && container !== undefined && isRunning(container));
	if (isCrash && container?.ended?.reason === 'OOMKilled') {
		return {
			because: t('{0} runs out of memory', who),
			evidence: [message],
			action: [editStep(set, t('Raise the memory limit of container {0}.', containerName)), ...replaceSteps(down, set)],
		};
	}
	// The current run first: the fault of the previous one can be over.
	const logs = (facts.podLogs ?? [])
		.filter(log => log.pod === member.pod && log.container === containerName && state !== 'unserved')
		.toSorted((a, b) => Number(a.previous) - Number(b.previous));
	const explained = logs.map(({ lines }) => explainLog(lines, isEtcd ? 'etcd' : containerName, who));
	const failure = findStartFailure({ reasons: explained.flatMap(each => each.reasons) });
	if (failure?.kind === 'log') {
		const { reason } = failure;
		const recovery = [manual(noPlanText())];
		const { because, evidence, steps } = proposeReason(reason, {
			installation: { kind: 'statefulSet', set },
			pod: member.pod,
			cure: ([advice]) =>
				recoveryReasons.includes(reason.id)
					? recovery
					: [...correct(reason, advice?.text, set, readLog), ...replaceSteps(down, set)],
			replace: () => recovery,
		});
		return { because, evidence, action: steps };
	}
	// A start script writes no level.
	const ofLastRun = logs.find(log => log.previous === (container !== undefined && isRunning(container)));
	const lastError = explained.find(each => each.lastError)?.lastError ?? ofLastRun?.lines.at(-1);
	return reasonWithoutRule(down, set, facts, { who, readLog, lastError });
}

/** The container that fails, and the end of its log. */
interface FailingContainer {
	readonly who: string;
	readonly readLog: ManualStep;
	readonly lastError: string | undefined;
}

function reasonWithoutRule(
	down: DownPod,
	set: StatefulSetEtcd,
	facts: PodFacts,
	{ who, readLog, lastError }: FailingContainer,
): PodReason {
	const { member, pod, container, state, message } = down;
	const probe = lastWarning(facts, pod?.metadata.uid, each => each === 'Unhealthy');
	const evidence = probe === undefined ? [message] : [message, probe];
	// A probe ends etcd with SIGTERM, or with SIGKILL after the grace period.
	const isStopped = [0, 137, 143].includes(container?.ended?.exitCode ?? -1);
	if (state === 'crashing' && !(isStopped && (probe !== undefined || (container && isRunning(container))))) {
		return {
			because: t(
				'{0} keeps exiting: {1}',
				who,
				lastError === undefined ? endWords(container?.ended) : clause(lastError),
			),
			evidence,
			action: [readLog, editStep(set, t('Fix the error in the log.')), ...replaceSteps(down, set)],
		};
	}
	return {
		because: probe === undefined ? t('{0} is not ready', who) : t('{0} fails its probe: {1}', who, clause(probe)),
		evidence,
		action: [
			readLog,
			describeStep(set, member.pod, t('Check the probes of the pod, and its connection to the others.')),
		],
		isWaiting: state !== 'unserved',
	};
}

/** No setting cures these. */
const recoveryReasons = ['etcd-member-removed', 'etcd-cluster-id-mismatch'];

function correct(
	{ layer }: LogReason,
	remedy: string | undefined,
	set: StatefulSetEtcd,
	readLog: ManualStep,
): ManualStep[] {
	if (layer === 'setup') {
		return [editStep(set, remedy ?? t('Fix the error in the log.'))];
	}
	return [readLog, manual(remedy ?? noPlanText())];
}

/** A StatefulSet does not update a pod that is not ready. Source: Kubernetes, StatefulSets, "Forced rollback". */
function replaceSteps({ member, pod }: DownPod, set: StatefulSetEtcd): ManualStep[] {
	if (!member.isPersistent || textOf(pod, 'metadata', 'name') === undefined) {
		return [];
	}
	const text = t(
		'If you changed the template and {0} still has the old one, replace the pod. Its volume stays.',
		member.pod,
	);
	return [manual(text, { calls: [kubectlIn(set, 'delete', 'pod', member.pod)] })];
}

/** The message of the newest warning about an object. */
function lastWarning(
	{ kubeEvents }: PodFacts,
	uid: string | undefined,
	isWanted: (reason: string) => boolean,
): string | undefined {
	const warnings = eventsOf(kubeEvents?.objects ?? []).filter(
		({ object, type, reason }) => object.uid === uid && type === 'Warning' && isWanted(reason),
	);
	const [last] = warnings.sort((a, b) => b.last - a.last);
	return last && clause(last.message);
}

/** A message as the end of a sentence. */
function clause(text = ''): string {
	return wholeMessage(text.trim()).replace(/\.$/, '');
}
