import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { findChanges } from '../../model/changes/find-changes.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { keepOpenSteps, listCards } from '../../report/page/cards.ts';
import type { App } from '../app.ts';
import { causeKey } from '../findings/finding-place.ts';
import { canChange } from './can-change.ts';
import { runChanges } from './run-changes.ts';

/** Opens the plan for the changes that the card of a cause asks for now. `wanted` is the key of the cause. */
export async function fixCause(app: App, key: string, wanted: string): Promise<PlanEnd | undefined> {
	const { shown, course } = app.clusters.stateOf(key);
	const [cause] = (shown ? listCards(explain(shown.report), course) : []).flatMap(({ about, trouble }) =>
		'cause' in about && causeKey(about) === wanted ? [keepOpenSteps(about, trouble)] : [],
	);
	const changes = findChanges(cause?.steps ?? []);
	if (!shown || !cause || changes.length === 0 || !canChange(shown, changes)) {
		throw new ExpectedError(t('This fix no longer applies. Diagnose the cluster again.'));
	}
	return runChanges(app, key, { changes, cause }, { title: cause.title });
}
