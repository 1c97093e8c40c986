import type { Condition, KubeObject } from '../../model/kubernetes.ts';
import { isOlder } from '../analysis/time.ts';
import { clusterApiCondition, newConditionsOf, nodeNameOfMachine, oldConditionsOf } from './objects.ts';

/** The default `nodeStartupTimeout` of a MachineHealthCheck. */
const settleMs = 600_000;

/** A Machine that joins or leaves lacks its node, pods or etcd member for a while. */
export function isSettling({ metadata }: KubeObject, now: number): boolean {
	return metadata.deletionTimestamp !== undefined || !isOlder(now, metadata.creationTimestamp, settleMs);
}

/** The controllers need some rounds to see a change, so a younger condition may be about to end. */
export function hasLasted({ lastTransitionTime }: Condition, now: number): boolean {
	return isOlder(now, lastTransitionTime, 45_000);
}

/** Those of the newer contract, if the object has any. A MachinePool has only `Paused` there. */
export function currentConditionsOf(object: KubeObject): Condition[] {
	const newer = newConditionsOf(object);
	return newer.some(({ type }) => type !== 'Paused') ? newer : [...newer, ...oldConditionsOf(object)];
}

/** The latest of some times of the API server, which all are in UTC. */
export function latestOf(times: readonly (string | undefined)[]): string | undefined {
	return times.reduce((latest, time) => (time && time > (latest ?? '') ? time : latest), undefined);
}

/** When one of the objects was last created or deleted, or changed a condition. */
export function lastChangeOf(objects: readonly KubeObject[]): string | undefined {
	return latestOf(
		objects.flatMap(each => [
			each.metadata.creationTimestamp,
			each.metadata.deletionTimestamp,
			...currentConditionsOf(each).map(({ lastTransitionTime }) => lastTransitionTime),
		]),
	);
}

/** Whether one of the Machines became ready in this time. A new Machine is no progress: it can replace one that failed. */
export function hasProgressed(machines: readonly KubeObject[], now: number, spanMs: number): boolean {
	return machines.some(machine => {
		const ready = clusterApiCondition(machine, 'Ready');
		return (
			ready?.status === 'True' &&
			nodeNameOfMachine(machine) !== undefined &&
			!isOlder(now, ready.lastTransitionTime, spanMs)
		);
	});
}

/** Until then, nothing answers at the endpoint of the Cluster, and workers wait. */
export function isInitializing(cluster: KubeObject): boolean {
	const initialized = clusterApiCondition(cluster, 'ControlPlaneInitialized');
	return initialized !== undefined && initialized.status !== 'True';
}
