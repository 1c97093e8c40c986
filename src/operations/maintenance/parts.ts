import {
	identityOfState,
	type ClusterState,
	type LiveMember,
	type MemberState,
	voters,
	liveVoters,
} from '../cluster-state.ts';
import type { EtcdQuestion } from '../etcd-call.ts';
import { withGateAgain } from '../gate/again.ts';
import { passGate } from '../gate/gate.ts';
import { planInPods } from '../in-pods.ts';
import type { EtcdCondition, Plan, Step } from '../plan.ts';

/** Time limit of a call that does not transfer data. */
export const callMs = 30_000;
/** Time for a member to become healthy again after a change. */
export const settleMs = 120_000;

export function planId(createdAt: number, purpose: string): string {
	const time = new Date(createdAt).toISOString().replace(/[-:]/g, '').replace(/[T.]/g, '-').replace('Z', '');
	return `${time}-${purpose}`;
}

/** Creates a plan for the members of a cluster. Throws `GateRefusal` if the checks that guard plans stop it. */
export function planFor(
	state: ClusterState,
	kind: string,
	parts: Pick<Plan, 'title' | 'notes' | 'steps' | 'losses'>,
): Plan {
	const { name, id, isProduction, takenAt } = state;
	const notes = [...passGate(state, kind), ...parts.notes];
	const urls = state.members.flatMap(member => [...member.peerUrls, ...member.clientUrls]);
	const cluster = { name, id, isProduction, identity: identityOfState(state), urls };
	const steps = withGateAgain(state, parts.steps);
	const plan = { id: planId(takenAt, kind), cluster, createdAt: takenAt, ...parts, notes, steps };
	if (!state.exec) {
		return plan;
	}
	const used = steps.flatMap(({ action }) => (action.kind === 'ssh' ? action.host : []));
	const snapshotHost = state.exec.pods.find(({ host }) => host && used.includes(host.name))?.host;
	return planInPods({ ...plan, ...(snapshotHost && { snapshotHost }) }, state.exec.context);
}

/** A query that any voter can answer; uses the endpoints of those that vote. */
export function clusterCondition(state: ClusterState, question: EtcdQuestion): EtcdCondition {
	return { kind: 'etcd', endpoints: liveVoters(state).map(({ endpoint }) => endpoint), question };
}

export function ofMember({ endpoint }: LiveMember, question: EtcdQuestion): EtcdCondition {
	return { kind: 'etcd', endpoints: [endpoint], question };
}

/** Requires that every voter that votes now is healthy; ignores alarms that were already active. */
export function healthy(state: ClusterState): EtcdCondition {
	const despite = [...new Set(state.alarms.map(({ alarm }) => alarm))];
	return clusterCondition(state, { name: 'healthy', ...(despite.length > 0 && { despite }) });
}

/** With one or two voters, no member can be interrupted without the cluster. A plan must say so. */
export function needsEveryVoter(state: ClusterState): boolean {
	return voters(state).length <= 2;
}

/** For a step during which the member may not vote. Counts the voters of that moment, not those of the plan. */
export function quorumWhileInterrupted(state: ClusterState, { id }: MemberState): EtcdCondition {
	return clusterCondition(state, { name: 'quorum-without', memberId: id, staysMember: true });
}

/** The conditions for blocking or restarting a member. */
export function beforeInterruption(state: ClusterState, member: MemberState): EtcdCondition[] {
	return needsEveryVoter(state) ? [healthy(state)] : [healthy(state), quorumWhileInterrupted(state, member)];
}

/** Makes step IDs unique. */
export function numbered(steps: readonly Step[]): Step[] {
	const seen = new Map<string, number>();
	return steps.map(step => {
		const count = (seen.get(step.id) ?? 0) + 1;
		seen.set(step.id, count);
		return count === 1 ? step : { ...step, id: `${step.id}-${count}` };
	});
}
