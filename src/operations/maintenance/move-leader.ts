import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import {
	assertQuorum,
	leaderOf,
	liveVoters,
	memberNamed,
	nameOrId,
	type ClusterState,
	type LiveMember,
} from '../cluster-state.ts';
import { etcdctl } from '../etcdctl.ts';
import type { Plan, Step } from '../plan.ts';
import { callMs, healthy, clusterCondition, ofMember, planFor } from './parts.ts';

export function moveLeaderPlan(state: ClusterState, wanted?: string): Plan {
	assertQuorum(state);
	const leader = leaderOf(state);
	const named = wanted === undefined ? successorOf(state) : memberNamed(state, wanted);
	const target = liveVoters(state).find(member => member === named);
	if (!leader || !target) {
		throw new ExpectedError(t('Leadership can be transferred only to another voter that is connected to the leader.'));
	}
	if (target.id === leader.id) {
		throw new ExpectedError(t('{0} is already the leader.', nameOrId(target)));
	}
	return planFor(state, 'move-leader', {
		title: t('Transfer leadership from {0} to {1}', nameOrId(leader), nameOrId(target)),
		notes: [t('Writes are delayed by a few milliseconds during the transfer.')],
		steps: [
			{
				...moveLeaderStep(state, leader, target),
				doneWhen: clusterCondition(state, { name: 'leader', memberId: target.id }),
				postcheck: clusterCondition(state, { name: 'leader', memberId: target.id }),
			},
		],
		losses: [],
	});
}

/** Transfers the leadership, unless another member is already the leader. Sent to the current leader. */
export function moveLeaderStep(state: ClusterState, leader: LiveMember, target: LiveMember): Step {
	return {
		id: 'move-leader',
		title: t('Transfer leadership from {0} to {1}', nameOrId(leader), nameOrId(target)),
		action: {
			kind: 'etcd',
			endpoint: leader.endpoint,
			memberId: leader.id,
			call: { name: 'move-leader', targetId: target.id },
		},
		command: etcdctl(state, leader.endpoint, 'move-leader', target.id),
		doneWhen: ofMember(leader, { name: 'not-leader' }),
		precheck: healthy(state),
		postcheck: ofMember(leader, { name: 'not-leader' }),
		undo: etcdctl(state, target.endpoint, 'move-leader', leader.id),
		canRepeat: true,
		timeoutMs: callMs,
	};
}

/** The voter with the highest raft index. */
export function successorOf(state: ClusterState): LiveMember | undefined {
	const leader = leaderOf(state);
	return liveVoters(state)
		.filter(({ id }) => id !== leader?.id)
		.sort((a, b) => b.status.raftAppliedIndex - a.status.raftAppliedIndex)[0];
}
