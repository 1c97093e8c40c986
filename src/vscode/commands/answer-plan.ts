import type { App } from '../app.ts';
import { pressPlanButton } from '../operations/plan-part.ts';

/** Presses a button of the plan on a cluster's page. Returns false, and does nothing, for an unknown or used token. */
export default async function answerPlan(_app: App, token?: unknown): Promise<boolean> {
	return pressPlanButton(token);
}
