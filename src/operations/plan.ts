import type { ClusterIdentity } from '../storage/analysis/cluster-identity.ts';
import type { Plan, PlanCluster } from './plan-shape.ts';

export type * from './action-shape.ts';
export type * from './plan-shape.ts';

/** Whether the plan does more than save a snapshot, which only reads the cluster. */
export function changesCluster({ steps }: Plan): boolean {
	return steps.some(
		({ action }) => action.kind !== 'file' && !(action.kind === 'etcd' && action.call.name === 'snapshot'),
	);
}

/** Whether the API server executes all steps, so that no access to etcd is needed. */
export function isForApiServer({ steps }: Plan): boolean {
	return steps.every(({ action }) => action.kind === 'kubernetes');
}

/** Whether the plan tries changes, or undoes them. */
export function isPlanOfChanges({ diagnosis }: Plan): boolean {
	return diagnosis !== undefined;
}

/** The name that the user types to confirm the cluster. */
export function clusterLabel({ name, id }: PlanCluster): string {
	return name === '' ? id : name;
}

export function isCluster({ name: own, id, otherIds = [], identity }: PlanCluster, name: string): boolean {
	return name !== '' && [own, id, ...otherIds, identity && fullId(identity)].includes(name);
}

/** Distinguishes clusters with the same ID. */
export function fullId({ clusterId, createdAt, memberIds }: ClusterIdentity): string {
	return `${clusterId}@${createdAt ?? memberIds.join('+')}`;
}
