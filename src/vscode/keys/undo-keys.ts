import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { planUndo } from '../../operations/run/keys/plan-undo.ts';
import type { App } from '../app.ts';
import { performOnKeys } from './change-key.ts';
import { openKeysAt } from './keys-of.ts';

/** Opens the plan that brings back what an earlier plan has deleted or overwritten. */
export async function undoKeys(app: App, cluster?: unknown, planId?: unknown): Promise<PlanEnd | undefined> {
	if (typeof planId !== 'string') {
		return undefined;
	}
	const place = await openKeysAt(app, cluster);
	return (
		place &&
		performOnKeys(app, place.saved, (state, options) => planUndo(state, place.keys, planId, { ...options, askToForce }))
	);
}

/** Either answer leads to a plan that the user can still cancel. */
async function askToForce(leftKeys: readonly string[]): Promise<boolean> {
	const [skip, force] = [{ title: t('Skip These Keys'), isCloseAffordance: true }, { title: t('Restore Them Too') }];
	const question = t('Some keys have changed since the plan. Restore them too?');
	const chosen = await window.showWarningMessage(question, { modal: true, detail: leftKeys.join('\n') }, skip, force);
	return chosen?.title === force.title;
}
