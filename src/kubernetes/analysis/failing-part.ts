import { conditionsOf, fieldOf, itemsOf, textOf, type Condition, type KubeObject } from '../../model/kubernetes.ts';
import { containerStatusesOf, phaseOf, type ContainerStatus } from './pods.ts';
import { isOlder } from './time.ts';

/** A container that crashes again and again can be ready for a moment. Quorum default. */
const readyAfterCrashMs = 60_000;
/** Source: Kubernetes, the kubelet forgets earlier crashes after a run of this length. */
const unreadyAfterCrashMs = 600_000;

export function isRunning({ json }: ContainerStatus): boolean {
	return fieldOf(json, 'state', 'running') !== undefined;
}

export function hasPreviousRun({ json }: ContainerStatus): boolean {
	return fieldOf(json, 'lastState', 'terminated') !== undefined;
}

/** Whether the last run ended with an error, and no run has worked since. `now` is in milliseconds since 1970. */
export function hasCrashed(status: ContainerStatus, now: number): boolean {
	const { ended, ready, json } = status;
	if (!ended?.exitCode) {
		return false;
	}
	const startedAt = textOf(json, 'state', 'running', 'startedAt');
	return !isRunning(status) || !isOlder(now, startedAt, ready ? readyAfterCrashMs : unreadyAfterCrashMs);
}

/** The container that keeps a pod from working: one that crashed, else one that cannot start, else one that is not ready. */
export function findFailingContainer(pod: KubeObject, now: number): ContainerStatus | undefined {
	const debugging = itemsOf(pod, 'status', 'ephemeralContainerStatuses');
	const statuses =
		phaseOf(pod) === 'Succeeded' ? [] : containerStatusesOf(pod).filter(({ json }) => !debugging.includes(json));
	return (
		statuses.find(each => !isRunning(each) && hasCrashed(each, now)) ??
		statuses.find(each => hasCrashed(each, now)) ??
		statuses.find(({ waiting }) => waiting && !['ContainerCreating', 'PodInitializing'].includes(waiting.reason)) ??
		statuses.find(each => isRunning(each) && !each.ready)
	);
}

const badIfTrue = /(?:Pressure|Unavailable|Failure|Failed|Degraded|Stalled|Deadlock|Problem|Error)$/;
const goodIfTrue = /(?:Ready|Available|Progressing|Scheduled|Initialized|Established|Healthy|Accepted|Synced)$/;

/** The condition that best says why an object does not work: a named fault, else a failed step, else the summary. */
export function findFailingCondition(object: KubeObject): Condition | undefined {
	const conditions = phaseOf(object) === 'Succeeded' ? [] : conditionsOf(object);
	const failed = conditions.filter(({ type, status }) => goodIfTrue.test(type) && status !== 'True');
	return (
		conditions.find(({ type, status }) => badIfTrue.test(type) && status === 'True') ??
		failed.find(({ type }) => !['Ready', 'Available'].includes(type)) ??
		failed[0]
	);
}
