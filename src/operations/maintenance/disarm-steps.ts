import { t } from '../../base/localize.ts';
import type { Alarm } from '../../model/facts.ts';
import { leaderOf, liveVoters, nameOrId, type ClusterState } from '../cluster-state.ts';
import { etcdctl } from '../etcdctl.ts';
import { CertificateRequired } from '../in-pods.ts';
import type { Condition, Step } from '../plan.ts';
import { callMs, clusterCondition } from './parts.ts';

/** The etcdctl command disarms more alarms than the plan. */
export function othersNote(state: ClusterState, disarmed: readonly Alarm[]): string[] {
	const others = listOthers(state, disarmed);
	return others === ''
		? []
		: [
				t(
					'Other alarms stay active: {0}. Do not run the etcdctl command yourself, because it disarms them too.',
					others,
				),
			];
}

function listOthers({ alarms }: ClusterState, disarmed: readonly Alarm[]): string {
	return alarms
		.filter(alarm => !disarmed.includes(alarm))
		.map(({ alarm, memberId }) => `${alarm} ${memberId}`)
		.join(', ');
}

/** A step for each alarm; all are of one kind. In a pod, etcdctl disarms every alarm, so no other may be active. */
export function disarmSteps(state: ClusterState, disarmed: readonly Alarm[]): Step[] {
	const steps = disarmed.map(alarm => disarmStep(state, alarm));
	if (!state.exec || steps.length === 0) {
		return steps;
	}
	const others = listOthers(state, disarmed);
	if (others !== '') {
		throw new CertificateRequired(t('etcdctl in the pod can only disarm all alarms, including these: {0}.', others));
	}
	return steps.map(step => ({ ...step, precheck: noOtherAlarm(state, disarmed) }));
}

/** A new NOSPACE alarm of another member does not count: if it is still true, the next write raises it again. */
function noOtherAlarm(state: ClusterState, disarmed: readonly Alarm[]): Condition {
	if (disarmed.every(({ alarm }) => alarm === 'NOSPACE')) {
		return clusterCondition(state, { name: 'no-alarm', alarm: 'CORRUPT' });
	}
	const conditions = state.members
		.filter(({ id }) => !disarmed.some(({ memberId }) => memberId === id))
		.map(({ id }) => clusterCondition(state, { name: 'no-alarm', alarm: 'CORRUPT', memberId: id }));
	return { kind: 'all', conditions: [clusterCondition(state, { name: 'no-alarm', alarm: 'NOSPACE' }), ...conditions] };
}

function disarmStep(state: ClusterState, { memberId, alarm }: Alarm): Step {
	const endpoint = (leaderOf(state) ?? liveVoters(state)[0])?.endpoint ?? '';
	const isGone = clusterCondition(state, { name: 'no-alarm', alarm, memberId });
	const member = state.members.find(({ id }) => id === memberId);
	return {
		id: `disarm-${memberId}-${alarm}`,
		title: t('Disarm the {0} alarm of {1}', alarm, member ? nameOrId(member) : memberId),
		action: { kind: 'etcd', endpoint, call: { name: 'disarm', memberId, alarm } },
		command: etcdctl(state, endpoint, 'alarm', 'disarm'),
		doneWhen: isGone,
		postcheck: isGone,
		undo: t('The member raises the alarm again if the cause still exists.'),
		canRepeat: true,
		timeoutMs: callMs,
	};
}
