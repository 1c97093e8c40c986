import { commands } from 'vscode';
import type { PlanRunner, PlanEnd } from '../../operations/run/execute-plan.ts';
import type { Secrets } from '../../connect/connect.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { Plan } from '../../operations/plan.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { PlanPart } from './plan-part.ts';
import { walkPlan, type Walk } from './walk-plan.ts';

/** Shows a plan on the page of the connection, offers to unlock it, asks for approval, and runs the plan. */
export async function runPlan(
	app: App,
	saved: SavedConnection,
	secrets: Secrets,
	plan: Plan,
	hostSecrets: NonNullable<PlanRunner['hostSecrets']> = {},
): Promise<PlanEnd | undefined> {
	const access = await accessBy(app, saved, secrets, hostSecrets);
	return walkPlan(app, await PlanPart.open(app, saved.key, plan.title), { ...access, plan });
}

/** Resumes a plan that was interrupted in this or another window. */
export async function resumeIn(app: App, saved: SavedConnection, plan: Plan): Promise<PlanEnd | undefined> {
	const secrets = await secretsFor(app, saved);
	const access = secrets && (await accessBy(app, saved, secrets));
	return access && walkPlan(app, await PlanPart.open(app, saved.key, plan.title), { ...access, plan, isResumed: true });
}

export async function accessBy(
	app: App,
	saved: SavedConnection,
	secrets: Secrets,
	hostSecrets: NonNullable<PlanRunner['hostSecrets']> = {},
): Promise<Omit<Walk, 'plan'>> {
	const connection = await app.clusters.connectionOf(saved);
	const diagnose = (key: string): Thenable<unknown> => commands.executeCommand('quorum.diagnoseEtcd', key);
	return { saved, runner: { connection, secrets, hostSecrets }, diagnose };
}

/**
 * Runs or resumes a plan at the API server of a context. The user has selected the context for this plan, which unlocks it.
 * `key` is the cluster on whose page the plan is shown.
 */
export async function runAtApiServer(
	app: App,
	entry: ContextEntry,
	plan: Plan,
	{ isResumed = false, key = entry.key }: { readonly isResumed?: boolean; readonly key?: string } = {},
): Promise<PlanEnd | undefined> {
	const through = entry.choice;
	const connection: Connection = { name: plan.cluster.name, endpoints: [], through, access: 'operations' };
	const part = await PlanPart.open(app, key, plan.title);
	return walkPlan(app, part, { plan, runner: { connection, secrets: {} }, isResumed });
}
