import { window } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { t } from '../../base/localize.ts';
import { nameWithId } from '../../operations/cluster-state.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../choose.ts';

/** Prompts for an operation on the given or selected member and runs it through the plan runner. */
export default async function operateMember(app: App, node?: unknown): Promise<PlanEnd | undefined> {
	const saved = await chooseConnection(app, node);
	const { lookAt, runPlan } = await import('../operations/run-plan.ts');
	const seen = saved && (await lookAt(app, saved));
	if (!saved || !seen) {
		return undefined;
	}
	// `Object()` accepts any value.
	const { memberId } = Object(node) as { readonly memberId?: unknown };
	const items = seen.state.members.map(member => ({
		label: nameWithId(member),
		detail: member.endpoint ?? '',
		member,
	}));
	const known = items.find(({ member }) => member.id === memberId);
	const chosen = known ?? (await window.showQuickPick(items, { placeHolder: t('Select a member') }));
	const { memberOperations } = await import('../operations/member-operations.ts');
	const placeHolder = chosen && t('Select an operation for {0}. You can review the plan before it runs.', chosen.label);
	const operation =
		chosen && (await window.showQuickPick(memberOperations(chosen.member.id), { ...(placeHolder && { placeHolder }) }));
	const plan = await operation?.plan(seen.state, saved);
	return plan && runPlan(app, saved, seen.secrets, plan);
}
