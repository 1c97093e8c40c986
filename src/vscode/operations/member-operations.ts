import { t } from '../../base/localize.ts';
import { memberNamed, type ClusterState } from '../../operations/cluster-state.ts';
import type { Plan } from '../../operations/plan.ts';
import { askName, askPeerUrl, defragment, moveLeader, planSnapshot, type Operation } from './cluster-operations.ts';

const plans = () => import('../../operations/maintenance/members.ts');

export function memberOperations(id: string): Operation[] {
	return [
		{ label: t('Save a snapshot from this member'), savesSnapshot: true, plan: state => planSnapshot(state, id) },
		{ label: t('Defragment this member'), planKind: 'defragment', plan: state => defragment(state, [id]) },
		{
			label: t('Transfer leadership to this member'),
			needs: 'follower',
			planKind: 'move-leader',
			plan: state => moveLeader(state, id),
		},
		{ label: t('Promote this member to a voter'), needs: 'learner', plan: state => promote(state, id) },
		{ label: t('Change peer URLs'), planKind: 'member-update', plan: state => update(state, id) },
		{
			label: t('Remove this member'),
			needs: 'other-member',
			plan: async state => (await plans()).removeMemberPlan(state, id),
		},
		{ label: t('Replace this member'), needs: 'other-member', plan: state => replace(state, id) },
	];
}

export async function promote(state: ClusterState, id: string): Promise<Plan> {
	return (await plans()).promotePlan(state, id);
}

async function update(state: ClusterState, id: string): Promise<Plan | undefined> {
	const [before = ''] = memberNamed(state, id).peerUrls;
	const peerUrl = await askPeerUrl(t('Change peer URLs'), before);
	return peerUrl ? (await plans()).updateMemberPlan(state, id, [peerUrl]) : undefined;
}

/** Uses the same host unless the user enters another peer URL. */
export async function replace(state: ClusterState, id: string): Promise<Plan | undefined> {
	const member = memberNamed(state, id);
	(await plans()).assertMayReplace(state, member);
	const title = t('Replace this member');
	const name = member.name || (await askName(title));
	const [before = ''] = member.peerUrls;
	const peerUrl = name && (await askPeerUrl(title, before));
	const { newSnapshotPath } = await import('../../operations/run/maintenance.ts');
	return name && peerUrl
		? (await plans()).replaceMemberPlan(state, { member: id, name, peerUrl, snapshotPath: newSnapshotPath(state) })
		: undefined;
}
