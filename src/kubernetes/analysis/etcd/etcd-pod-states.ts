import { t } from '../../../base/localize.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import type { Facts } from '../../../model/facts.ts';
import {
	conditionOf,
	fieldOf,
	itemsOf,
	textOf,
	type KubeObject,
	type StatefulSetEtcd,
	type StatefulSetMember,
} from '../../../model/kubernetes.ts';
import { answersOf } from '../../../model/reply.ts';
import { endWords } from '../endings.ts';
import { containerStatusesOf, nodeNameOf, type ContainerStatus } from '../pods.ts';

/** A member of a StatefulSet whose pod does not work. */
export interface DownPod {
	readonly member: StatefulSetMember;
	readonly pod?: KubeObject | undefined;
	/** `unready`: it runs and has never ended. `unserved`: etcd works, but its Service leaves it out. */
	readonly state:
		| 'scaled-away'
		| 'missing'
		| 'terminating'
		| 'unscheduled'
		| 'node-lost'
		| 'waiting'
		| 'crashing'
		| 'unready'
		| 'unserved';
	/** The first container that does not work. */
	readonly container?: ContainerStatus | undefined;
	readonly message: string;
}

type PodFacts = Pick<Facts, 'pods'> & Partial<Pick<Facts, 'statuses' | 'linearizableReads'>>;

export function isContainerRunning(pod: KubeObject, name: string): boolean {
	return containerStatusesOf(pod).some(each => each.name === name && isRunning(each));
}

export function isRunning({ json }: ContainerStatus): boolean {
	return fieldOf(json, 'state', 'running') !== undefined;
}

/** The first container that keeps a pod from being ready: an init container, then etcd, then a sidecar. */
export function failingContainerOf(pod: KubeObject, etcd: string): ContainerStatus | undefined {
	const unready = containerStatusesOf(pod).filter(({ ready }) => !ready);
	const isInit = ({ json }: ContainerStatus): boolean => itemsOf(pod, 'status', 'initContainerStatuses').includes(json);
	return unready.find(isInit) ?? unready.find(({ name }) => name === etcd) ?? unready[0];
}

export function downPodsOf({ members, replicas = 0 }: StatefulSetEtcd, facts: PodFacts): DownPod[] {
	const pods = new Map(facts.pods.objects.map(pod => [pod.metadata.name, pod]));
	return members.flatMap((member): DownPod[] => {
		const pod = pods.get(member.pod);
		if (member.isScaledAway) {
			const message = t('{0} has no pod: the StatefulSet is scaled to {1}.', member.name, replicas);
			return [{ member, state: 'scaled-away', message }];
		}
		if (!pod) {
			return [{ member, state: 'missing', message: t('Pod {0} does not exist.', member.pod) }];
		}
		const down = stateOf(member, pod, facts);
		return down ? [{ member, pod, ...down }] : [];
	});
}

function stateOf(
	member: StatefulSetMember,
	pod: KubeObject,
	{ statuses = [], linearizableReads = [] }: PodFacts,
): Omit<DownPod, 'member'> | undefined {
	const name = member.pod;
	const status = answersOf(statuses).find(({ endpoint }) => endpoint === member.clientUrl)?.answer;
	const container = failingContainerOf(pod, member.container);
	const [scheduled, ready] = [conditionOf(pod, 'PodScheduled'), conditionOf(pod, 'Ready')];
	if (pod.metadata.deletionTimestamp !== undefined) {
		return status ? undefined : { state: 'terminating', message: t('Pod {0} is terminating.', name) };
	}
	if (ready?.status === 'True') {
		return status ? undefined : findCrashWhileReady(member, pod, statuses);
	}
	if (scheduled?.status === 'False') {
		return {
			state: 'unscheduled',
			message: t('Pod {0} cannot be scheduled: {1}', name, wholeMessage(scheduled.message)),
		};
	}
	if (!container && isMarkedByNodeController(pod)) {
		const message = t('Pod {0} is not ready, because its node {1} is not.', name, nodeNameOf(pod) ?? '');
		return status ? undefined : { state: 'node-lost', message };
	}
	const stopped = findStoppedContainer(member, pod, container, status !== undefined);
	if (stopped) {
		return stopped;
	}
	const message = t('Pod {0} is running, but not ready.', name);
	if (!status) {
		return { state: 'unready', container, message };
	}
	// The checks of etcd report a member that responds and does not work.
	const reads = answersOf(linearizableReads).some(({ endpoint }) => endpoint === member.clientUrl);
	return reads && status.errors.length === 0 ? { state: 'unserved', container, message } : undefined;
}

/** Without a readiness probe, a container is ready between two crashes. */
function findCrashWhileReady(
	member: StatefulSetMember,
	pod: KubeObject,
	statuses: Facts['statuses'],
): Omit<DownPod, 'member'> | undefined {
	const isSilent = statuses.some(reply => reply.endpoint === member.clientUrl && isUnanswered(reply));
	const etcd = containerStatusesOf(pod).find(each => each.name === member.container);
	return isSilent && etcd?.ended ? crashing(member.pod, etcd) : undefined;
}

/** Only the node controller marks a pod as not ready while all its containers are. */
function isMarkedByNodeController(pod: KubeObject): boolean {
	return containerStatusesOf(pod).length > 0 && itemsOf(pod, 'spec', 'readinessGates').length === 0;
}

function findStoppedContainer(
	member: StatefulSetMember,
	pod: KubeObject,
	container: ContainerStatus | undefined,
	responds: boolean,
): Omit<DownPod, 'member'> | undefined {
	const name = member.pod;
	const isWaiting = container?.waiting !== undefined && container.waiting.reason !== 'CrashLoopBackOff';
	if (container?.ended && !isWaiting && !(responds && container.name === member.container)) {
		return crashing(name, container);
	}
	if (!responds && (!container || !isRunning(container))) {
		const { reason = textOf(pod, 'status', 'phase') ?? '', message = '' } = container?.waiting ?? {};
		const detail = message === '' ? reason : `${reason}: ${wholeMessage(message)}`;
		return { state: 'waiting', container, message: t('Pod {0} does not start: {1}', name, detail) };
	}
	return undefined;
}

function isUnanswered(reply: Facts['statuses'][number]): boolean {
	return 'silence' in reply && reply.silence.stage === 'tcp';
}

function crashing(pod: string, container: ContainerStatus): Omit<DownPod, 'member'> {
	const message = t('Container {0} of pod {1} has ended: {2}.', container.name, pod, endWords(container.ended));
	return { state: 'crashing', container, message };
}
