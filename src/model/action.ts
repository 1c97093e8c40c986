import type { StepBase, StepMember, Vote } from './shapes/action-shape.ts';

export type * from './shapes/action-shape.ts';
export { repairs, type Repair } from './repair.ts';

/** A variable is a value that only the user knows. The shell refuses the command while it is not set. */
export type Word = string | { readonly before?: string; readonly variable: string; readonly after?: string };

/** A command without the flags of a connection. */
export interface Call {
	readonly program: 'quorum' | 'etcdctl' | 'kubectl' | 'host';
	/** For `host`, the first one is the program. */
	readonly args: readonly Word[];
	readonly endpoints?: readonly string[];
	/** Name of a file that etcdctl writes; it becomes the last argument. */
	readonly output?: string;
}

/** What a step is for, so that an installation can do it in its own way. */
export interface Intent {
	/**
	 * A member is replaced by `remove`, `prepare` and `join`. `rebuild` makes a new cluster of one member, and `recover` finds out
	 * how. `follow-recipe` is any other change that works only where the user runs etcd. The text of `use-shell` names a
	 * program of the host.
	 */
	readonly to:
		| ('start' | 'stop' | 'restart' | 'renew' | 'read-log' | 'diagnose' | 'inspect' | 'use-shell')
		| ('remove' | 'prepare' | 'join' | 'offer-replacement' | 'rebuild' | 'recover' | 'follow-recipe');
	/** The sentences of the step that are true on every installation. */
	readonly lead?: string | undefined;
	/** Missing for etcd. */
	readonly component?: string;
}

/** A request that the API server has denied to a component. */
export interface DeniedRequest {
	readonly user: string;
	readonly verb: string;
	readonly resource: string;
}

/** A step as a cause describes it: for an etcd that the user runs. */
export interface Step extends StepBase {
	readonly calls?: readonly Call[] | undefined;
	readonly host?: string | undefined;
	readonly byHand?: readonly Step[] | undefined;
	readonly intent?: Intent;
	/** The step is to allow this request again. If the roles of the cluster show how, their repair replaces it. */
	readonly denied?: DeniedRequest;
	/** It makes a program of a host run, by any means. Its commands are already those of that host. */
	readonly startsProgram?: true;
	/** For a step that discards data: who has the better copy, if not the other voters. Empty for a backup, or if nothing is kept. */
	readonly keeps?: readonly StepMember[];
}

export interface ManualStep extends Step {
	readonly kind: 'manual';
}

/** A step that only a person can do. */
export function manual(text: string, more: Omit<Step, 'kind' | 'text'> = {}): ManualStep {
	return { ...more, kind: 'manual', text };
}

/** Runs with the kubeconfig and context of the diagnosis. */
export function kubectl(...args: readonly Word[]): Call {
	return { program: 'kubectl', args };
}

export function onHost(...args: readonly Word[]): Call {
	return { program: 'host', args };
}

export function memberOfVote({ id, name, endpoint }: Vote): StepMember {
	return { id, name, endpoint };
}

/** The members that vote after these steps because of them, and not those that the steps wait for. */
export function restoredBy(steps: readonly StepBase[]): StepMember[] {
	const awaited = steps.flatMap(({ kind, members = [] }) => (kind === 'wait' ? members : []));
	return steps
		.flatMap(({ effect, members = [] }) => (effect === 'interrupts' || effect === 'restores' ? members : []))
		.filter(({ id }) => awaited.every(member => member.id !== id));
}

/** The space quota in bytes that a step sets. */
export function findQuotaToSet({ setFlags = [] }: StepBase): number | undefined {
	const [, bytes] = setFlags.map(flag => /^--quota-backend-bytes=(\d+)$/.exec(flag)).find(match => match) ?? [];
	return bytes === undefined ? undefined : Number(bytes);
}
