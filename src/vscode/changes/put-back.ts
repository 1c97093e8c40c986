import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { canChange } from './can-change.ts';
import { runChanges } from './run-changes.ts';

/** Opens the plan that puts back a change of the report. `id` is that of its entry. */
export async function putBack(app: App, key: string, id: string): Promise<PlanEnd | undefined> {
	const { shown } = app.clusters.stateOf(key);
	const change = shown?.changes?.find(({ entry }) => entry.id === id);
	if (!shown || !change?.putBack || !canChange(shown, change.putBack.changes)) {
		throw new ExpectedError(t('This fix no longer applies. Diagnose the cluster again.'));
	}
	const guess = { ...change, putBack: change.putBack };
	return runChanges(app, key, { changes: guess.putBack.changes, guess }, { title: t('Put back a change') });
}
