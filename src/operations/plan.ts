import type { EtcdCall, EtcdQuestion } from './etcd-call.ts';
import type { KubernetesAction, KubernetesCondition } from './kubernetes-step.ts';
import type { ClusterIdentity } from '../storage/analysis/cluster-identity.ts';
import type { SnapshotOrigin } from '../storage/analysis/snapshot-record.ts';
import type { SshHost } from '../net/ssh/ssh-host.ts';

/** Changes to a cluster as data that can be shown, approved, executed, and resumed. JSON without secrets. */
export interface Plan {
	/** Also the name of the journal. */
	readonly id: string;
	readonly title: string;
	readonly cluster: PlanCluster;
	/** The cluster ID after a restore from a snapshot. */
	readonly restoredId?: string;
	readonly hosts?: readonly SshHost[];
	readonly access?: PlanAccess;
	/** Milliseconds since 1970. */
	readonly createdAt: number;
	/** Shown before approval: benefits, effect on the quorum, consequences. */
	readonly notes: readonly string[];
	readonly steps: readonly Step[];
	/** What data could be lost; empty if none. */
	readonly losses: readonly string[];
}

/** What the hosts showed about the access to etcd that the plan needs after it has stopped the members. */
export interface PlanAccess {
	/** Client URLs of members that responded on their own host. */
	readonly running: readonly string[];
	/** `identity`: a user, or a client certificate that names one. */
	readonly requires?: 'certificate' | 'identity';
	/** Whether the plan replaces a cluster with quorum on purpose. */
	readonly allowsLeader: boolean;
}

export interface PlanCluster {
	/** Name of the connection; empty if it is not saved. */
	readonly name: string;
	/** As printed by etcdctl; for a plan at an API server, the UID of kube-system. Other clusters are not changed. */
	readonly id: string;
	readonly isProduction: boolean;
	/** Undefined in journals of earlier versions. */
	readonly identity?: ClusterIdentity;
	/** URLs of its members or its API server, for the lock. */
	readonly urls?: readonly string[];
	/** Creation time of kube-system, for the lock of a plan without `identity`. */
	readonly createdAt?: string;
}

export interface Step {
	/** Unique within the plan. */
	readonly id: string;
	readonly title: string;
	/** Consecutive steps with the same part are one line of the summary. */
	readonly part?: string;
	readonly action: Action;
	/** The exact command or RPC, for manual execution. */
	readonly command: string;
	/** If this holds, the action is skipped. Checked before every execution. */
	readonly doneWhen?: Condition;
	/** Must hold before the action; otherwise the plan stops. */
	readonly precheck?: Condition;
	/** Must hold after the action; waits until it does. */
	readonly postcheck?: Condition;
	readonly ifStuck?: IfStuck;
	/** A permanent result of the step. If it is missing when the plan is resumed, the hosts belong to another cluster. */
	readonly leaves?: Condition;
	/** How to undo the step, with the command if there is one. */
	readonly undo?: string;
	/** Whether the action can be repeated safely if it is unknown whether it completed. */
	readonly canRepeat: boolean;
	/** Time limit of the action, and again of the postcheck. */
	readonly timeoutMs: number;
}

/** What a step does if its postcheck does not hold after `afterMs`. Repeated at growing intervals. */
export interface IfStuck {
	readonly afterMs: number;
	/** While this holds, the step only waits. */
	readonly unless: Condition;
	readonly title: string;
	readonly action: SshAction;
}

export type Action =
	| EtcdAction
	| SshAction
	| FileAction
	| KubernetesAction
	| { readonly kind: 'manual'; readonly instructions: readonly string[] };

export interface EtcdAction {
	readonly kind: 'etcd';
	readonly endpoint: string;
	/** The expected member, if the call is for a single one: a shared address can lead to another member. */
	readonly memberId?: string;
	readonly call: EtcdCall;
}

/** One command on one host, without a shell. */
export interface SshAction {
	readonly kind: 'ssh';
	readonly host: string;
	readonly argv: readonly string[];
	readonly stdin?: string;
	/** A local file to use as standard input. If it is packed, the host gets its content. */
	readonly file?: string;
}

export type FileAction =
	| {
			readonly kind: 'file';
			/** Verifies a saved snapshot completely and adds it to the catalog. */
			readonly operation: 'verify-snapshot';
			readonly path: string;
			readonly about: SnapshotOrigin;
	  }
	| {
			readonly kind: 'file';
			/** Deletes the oldest valid snapshots of the cluster, except for the newest `keep`. */
			readonly operation: 'prune-snapshots';
			readonly folder: string;
			readonly clusterId: string;
			readonly keep: number;
	  };

export type Condition = EtcdCondition | SshCondition | FileCondition | KubernetesCondition | AllOf;

/** Checked in order until one does not hold. */
export interface AllOf {
	readonly kind: 'all';
	readonly conditions: readonly Condition[];
}

export interface EtcdCondition {
	readonly kind: 'etcd';
	/** The first endpoint that responds is used, or all for a question about all members. */
	readonly endpoints: readonly string[];
	readonly question: EtcdQuestion;
}

/** Holds if the command exits with 0 and prints the expected output. */
export interface SshCondition {
	readonly kind: 'ssh';
	readonly host: string;
	readonly argv: readonly string[];
	readonly stdin?: string;
	/** The whole output, trimmed. */
	readonly expect?: string;
	readonly holds: string;
	readonly fails: string;
}

/** Holds if the catalog contains the snapshot as valid. */
export interface FileCondition {
	readonly kind: 'file';
	readonly question: 'snapshot-saved' | 'snapshot-verified';
	readonly path: string;
}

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

/** The name that the user types to confirm the cluster. */
export function clusterLabel({ name, id }: PlanCluster): string {
	return name === '' ? id : name;
}

export function isCluster({ name: own, id, identity }: PlanCluster, name: string): boolean {
	return name !== '' && [own, id, identity && fullId(identity)].includes(name);
}

/** Distinguishes clusters with the same ID. */
export function fullId({ clusterId, createdAt, memberIds }: ClusterIdentity): string {
	return `${clusterId}@${createdAt ?? memberIds.join('+')}`;
}
