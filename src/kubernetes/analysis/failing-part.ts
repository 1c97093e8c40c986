import { conditionsOf, fieldOf, itemsOf, type Condition, type KubeObject } from '../../model/kubernetes.ts';
import { containerStatusesOf, isRunning, phaseOf, type ContainerStatus } from './pods.ts';
import { hasCrashed } from './workloads/container-history.ts';

export { hasCrashed, isRunning };

export function hasPreviousRun({ json }: ContainerStatus): boolean {
	return fieldOf(json, 'lastState', 'terminated') !== undefined;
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
