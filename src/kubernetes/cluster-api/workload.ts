import { nodeOfMember } from '../../model/members.ts';
import { formatBytes } from '../../base/bytes.ts';
import type { ClusterApiRow, TreeOptions, Workload } from './row.ts';
import { isControlPlaneMachine, nodeNameOfMachine } from './objects.ts';
import { drainBlockersOf } from '../analysis/workloads/drain-blockers.ts';
import { containerStatusesOf, controlPlanePods, nodeNameOf, phaseOf } from '../analysis/pods.ts';
import { conditionOf, type KubeObject, objectLabel, referenceOf } from '../../model/kubernetes.ts';
import { remediationRules, waitsForRemediation } from './remediation.ts';
import { answersOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** Rows below a Machine that `clusterctl` does not show: its node, etcd member, static pods, and what blocks its drain. */
export function workloadRows(
	machine: KubeObject,
	{ workload, now }: Pick<TreeOptions, 'workload' | 'now'>,
	controlPlane: KubeObject | undefined,
	machines: readonly KubeObject[],
): ClusterApiRow[] {
	const remediation = controlPlane ? remediationRows(machine, controlPlane, machines, now) : [];
	const nodeName = nodeNameOfMachine(machine);
	if (workload === undefined || nodeName === undefined) {
		return remediation;
	}
	const node = workload.nodes.objects.find(({ metadata }) => metadata.name === nodeName);
	// A Machine without an owner still has its label.
	const isControlPlane = controlPlane !== undefined || isControlPlaneMachine(machine);
	return [
		nodeRow(nodeName, node),
		...(isControlPlane ? memberRows(nodeName, workload) : []),
		...(isControlPlane ? podRows(nodeName, workload) : []),
		...(machine.metadata.deletionTimestamp === undefined ? [] : blockerRows(nodeName, workload)),
		...remediation,
	];
}

function nodeRow(name: string, node: KubeObject | undefined): ClusterApiRow {
	if (node === undefined) {
		return { label: `Node/${name}`, status: t('not found'), tone: 'bad', children: [] };
	}
	const ready = conditionOf(node, 'Ready');
	return {
		label: `Node/${name}`,
		object: referenceOf(node),
		...(ready && {
			status: `Ready: ${ready.status}`,
			reason: ready.reason,
			since: ready.lastTransitionTime,
			message: ready.status === 'True' ? '' : ready.message,
		}),
		tone: ready?.status === 'True' ? 'good' : ready?.status === 'False' ? 'bad' : 'unknown',
		children: [],
	};
}

/** The etcd member with this name and its status; empty without a member list. */
function memberRows(nodeName: string, { memberLists = [], statuses = [] }: Workload): ClusterApiRow[] {
	const [list] = answersOf(memberLists);
	if (list === undefined) {
		return [];
	}
	// K3s and RKE2 append eight hexadecimal digits to the node name.
	const member = list.answer.members.find(({ name }) => name === nodeName || nodeOfMember(name) === nodeName);
	if (member === undefined) {
		return [{ label: t('etcd member'), status: t('not found'), tone: 'bad', children: [] }];
	}
	const status = answersOf(statuses).find(({ answer }) => answer.memberId === member.id)?.answer;
	const role = member.isLearner
		? t('learner')
		: status?.leaderId === member.id
			? t('leader')
			: status
				? t('follower')
				: t('no response');
	const parts = [role, ...(status ? [status.version, formatBytes(status.dbSizeBytes)] : [])];
	return [
		{
			label: `${t('etcd member')} ${member.id}`,
			status: parts.join(', '),
			tone: status ? 'good' : 'unknown',
			children: [],
		},
	];
}

function podRows(nodeName: string, { pods }: Workload): ClusterApiRow[] {
	return controlPlanePods(pods.objects)
		.filter(pod => nodeNameOf(pod) === nodeName)
		.map(pod => {
			const statuses = containerStatusesOf(pod);
			const waiting = statuses.find(each => each.waiting)?.waiting;
			const restarts = statuses.reduce((sum, each) => sum + each.restarts, 0);
			const isReady = statuses.length > 0 && statuses.every(each => each.ready);
			return {
				label: `Pod/${pod.metadata.name}`,
				object: referenceOf(pod),
				status: isReady ? 'Ready' : phaseOf(pod),
				...(waiting && { reason: waiting.reason, message: waiting.message }),
				...(!waiting && restarts > 0 && { message: t('{0} restarts', restarts) }),
				tone: isReady ? 'good' : 'bad',
				children: [],
			};
		});
}

function blockerRows(nodeName: string, workload: Workload): ClusterApiRow[] {
	return drainBlockersOf(nodeName, workload).map(({ object, message }) => ({
		label: objectLabel(referenceOf(object)),
		object: referenceOf(object),
		status: t('blocks drain'),
		message,
		tone: 'warning',
		children: [],
	}));
}

/** For a Machine that waits for remediation: each rule and whether it is met. */
function remediationRows(
	machine: KubeObject,
	controlPlane: KubeObject,
	machines: readonly KubeObject[],
	now: number,
): ClusterApiRow[] {
	if (!waitsForRemediation(machine)) {
		return [];
	}
	const rules = remediationRules(machine, controlPlane, machines, now).map(({ isMet, words }): ClusterApiRow => ({
		label: `${isMet ? '✓' : '✗'} ${words}`,
		tone: isMet ? 'good' : 'bad',
		children: [],
	}));
	return [{ label: t('Remediation'), tone: 'plain', children: rules }];
}
