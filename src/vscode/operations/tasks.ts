import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { addMember, moveLeader, resolveNospace } from './cluster-operations.ts';
import { promote, replace } from './member-operations.ts';
import { perform } from './operate-cluster.ts';
import { pickMember } from './pick-member.ts';
import type { Plan } from '../../operations/plan.ts';

// One command for each task, so that the command palette finds it by its name. Each asks for the cluster.

type End = Promise<PlanEnd | undefined>;

export function freeSpace(app: App, cluster?: unknown): End {
	return perform(app, cluster, { label: t('Free space'), savesSnapshot: true, plan: resolveNospace });
}

export function transferLeadership(app: App, cluster?: unknown): End {
	return perform(app, cluster, {
		label: t('Transfer leadership'),
		planKind: 'move-leader',
		plan: state => moveLeader(state),
	});
}

export function addEtcdMember(app: App, cluster?: unknown): End {
	return perform(app, cluster, { label: t('Add a member'), plan: addMember });
}

export function removeMember(app: App, cluster?: unknown): End {
	return performOnMember(app, cluster, t('Remove a member'), async (state, id) =>
		(await import('../../operations/maintenance/members.ts')).removeMemberPlan(state, id),
	);
}

export function replaceMember(app: App, cluster?: unknown): End {
	return performOnMember(app, cluster, t('Replace a member'), replace);
}

export async function renewCertificates(app: App, cluster?: unknown): End {
	return (await import('./renew-certificates.ts')).renewInEditor(app, cluster);
}

export function promoteLearner(app: App, cluster?: unknown): End {
	const label = t('Promote a learner');
	const plan = async (state: ClusterState) => {
		const members = state.members.filter(({ isLearner }) => isLearner);
		if (members.length === 0) {
			throw new ExpectedError(t('{0} has no learner. All its members are voters.', state.name));
		}
		const id = members.length === 1 ? members[0]?.id : await pickMember({ ...state, members }, label);
		return id === undefined ? undefined : promote(state, id);
	};
	return perform(app, cluster, { label, plan });
}

function performOnMember(
	app: App,
	cluster: unknown,
	label: string,
	create: (state: ClusterState, id: string) => Promise<Plan | undefined>,
): End {
	const plan = async (state: ClusterState) => {
		const id = await pickMember(state, label);
		return id === undefined ? undefined : create(state, id);
	};
	return perform(app, cluster, { label, plan });
}
