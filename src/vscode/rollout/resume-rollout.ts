import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Plan } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { runJob } from '../changes/run-changes.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';

/** Resumes an interrupted rollout on the page of its context. It reaches the nodes as it did before. */
export async function resumeRollout(app: App, plan: Plan): Promise<PlanEnd | undefined> {
	if (plan.cluster.name === '') {
		throw new ExpectedError(
			t('This plan was started in a terminal. To continue, run: {0}', `quorum plan resume ${plan.id} --unlock`),
		);
	}
	const entry = await chooseContext(app, plan.cluster.name);
	return (
		entry &&
		runJob(app, entry.key, {
			title: plan.title,
			needsHosts: true,
			prepare: async () => ({ plan, isResumed: true }),
			retry: () => resumeRollout(app, plan),
		})
	);
}
