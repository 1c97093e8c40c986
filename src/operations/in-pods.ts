import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import type { ClusterState, MemberPod } from './cluster-state.ts';
import type { EtcdCall } from './etcd-call.ts';
import type { Plan } from './plan.ts';

/** etcdctl in the pods cannot do this. Each front end adds how to give a certificate. */
export class CertificateRequired extends ExpectedError {}

/** Not changes of members, which can take away the pod or the API server through which the plan checks its result. */
const callsInPods = ['defragment', 'compact', 'disarm', 'move-leader', 'snapshot-on-node', 'verify-on-node'] as const;

export type PodCall = Extract<EtcdCall, { name: (typeof callsInPods)[number] }>;

export function isPodCall(call: EtcdCall): call is PodCall {
	return callsInPods.some(name => name === call.name);
}

export function findPod({ exec }: Pick<ClusterState, 'exec'>, endpoint: string): MemberPod | undefined {
	return exec?.pods.find(pod => pod.endpoint === endpoint);
}

export function commandInPod({ kubectl, exec }: MemberPod, words: readonly string[]): string {
	return shellCommand([...kubectl, ...exec, ...words]);
}

/** Says so first, because a consent to diagnose with etcdctl covers only commands that read. */
export function planInPods(plan: Plan, execContext: string): Plan {
	const note = t(
		'This plan runs commands that make changes in the etcd pods of {0}. No private key leaves a node.',
		execContext,
	);
	const hasCommands = plan.steps.some(({ action }) => action.kind === 'etcd');
	return { ...plan, execContext, notes: hasCommands ? [note, ...plan.notes] : plan.notes };
}

/** A plan keeps the route with which it was approved, whatever credentials are given when it is resumed. */
export function withRouteOfPlan(connection: Connection, { execContext }: Plan): Connection {
	return execContext === undefined
		? { ...connection, usesExec: false }
		: { ...connection, usesExec: true, through: connection.through ?? { context: execContext } };
}

/** Throws for a plan that can only be shown, because it needs more than etcdctl in the pods. */
export function assertRunnable({ execContext, steps }: Plan): void {
	if (execContext !== undefined && steps.some(({ action }) => action.kind === 'etcd' && !isPodCall(action.call))) {
		throw new CertificateRequired(
			t(
				'Quorum does not run this plan with etcdctl in the pods. No changes were made. You can run its commands yourself.',
			),
		);
	}
}
