import { window } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { memberLabel } from '../../report/member-label.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
import { memberNamed } from '../../operations/cluster-state.ts';
import type { App } from '../app.ts';
import { findMember } from '../members/member-of.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { appliesNow } from './applies-now.ts';
import type { Operation } from './cluster-operations.ts';
import { memberOperations } from './member-operations.ts';
import { perform } from './operate-cluster.ts';
import { pickMember } from './pick-member.ts';

/** Prompts for an operation on the given or selected member and runs it through the plan runner. */
export async function operateMember(app: App, node?: unknown): Promise<PlanEnd | undefined> {
	const member = (await findMember(app, node))?.member;
	const { memberId } = isObject(node) ? node : {};
	const given = typeof memberId === 'string' ? memberId : undefined;
	const wanted = member ? member.id || member.name || member.endpoint : given;
	const placeHolder = wanted
		? t('Select an operation for {0}. You can review the plan before it runs.', member ? memberLabel(member) : wanted)
		: t('Select an operation, then a member');
	const live = app.clusters.stateOf(clusterKeyOf(node) ?? '');
	const operations = memberOperations('').filter(({ needs }) => appliesNow(needs, live, member));
	const chosen = await window.showQuickPick(operations, { placeHolder, ignoreFocusOut: true });
	if (!chosen) {
		return undefined;
	}
	const operation: Operation = {
		label: chosen.label,
		savesSnapshot: chosen.savesSnapshot,
		// The ID of the member in a pod is known only after etcd has responded.
		plan: async (state, ...rest) => {
			const id = wanted ? memberNamed(state, wanted).id : await pickMember(state, chosen.label);
			const own = id === undefined ? undefined : memberOperations(id).find(({ label }) => label === chosen.label);
			return own?.plan(state, ...rest);
		},
	};
	return perform(app, node, operation);
}
