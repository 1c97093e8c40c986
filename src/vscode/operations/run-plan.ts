import { ProgressLocation, window } from 'vscode';
import type { PlanRunner, PlanEnd } from '../../operations/run/execute-plan.ts';
import type { Secrets } from '../../app/connect.ts';
import type { Connection } from '../../etcd/analysis/connection.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/contexts.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import type { Plan } from '../../operations/plan.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../ask-secrets.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { readRunSettings } from '../settings.ts';
import { signalOf } from '../unless-cancelled.ts';
import { PlanPart } from './plan-part.ts';
import { walkPlan, type Walk } from './walk-plan.ts';

export async function lookAt(
	app: App,
	saved: SavedConnection,
): Promise<{ readonly state: ClusterState; readonly secrets: Secrets } | undefined> {
	const secrets = await secretsFor(app, saved);
	if (!secrets) {
		return undefined;
	}
	const title = t('Checking {0}', saved.connection.name);
	return window.withProgress(
		{ location: ProgressLocation.Notification, title, cancellable: true },
		async (_, token) => {
			const state = await readState(resolvePaths(saved), secrets, signalOf(token));
			return token.isCancellationRequested ? undefined : { state, secrets };
		},
	);
}

export async function readState(connection: Connection, secrets: Secrets, signal: AbortSignal): Promise<ClusterState> {
	const { readClusterState } = await import('../../operations/run/cluster-state.ts');
	return readClusterState(connection, secrets, readRunSettings().timeoutMs, signal);
}

/** Shows a plan on the page of the connection, offers to unlock it, asks for approval, and runs the plan. */
export async function runPlan(
	app: App,
	saved: SavedConnection,
	secrets: Secrets,
	plan: Plan,
	hostSecrets: NonNullable<PlanRunner['hostSecrets']> = {},
): Promise<PlanEnd | undefined> {
	const part = await PlanPart.open(app, saved.key, plan.title);
	return walkPlan(app, part, { plan, ...accessBy(saved, secrets, hostSecrets) });
}

/** Resumes a plan that was interrupted in this or another window. */
export async function resumeIn(app: App, saved: SavedConnection, plan: Plan): Promise<PlanEnd | undefined> {
	const secrets = await secretsFor(app, saved);
	const part = secrets && (await PlanPart.open(app, saved.key, plan.title));
	return secrets && part && walkPlan(app, part, { plan, ...accessBy(saved, secrets), isResumed: true });
}

export function accessBy(
	saved: SavedConnection,
	secrets: Secrets,
	hostSecrets: NonNullable<PlanRunner['hostSecrets']> = {},
): Omit<Walk, 'plan'> {
	return { saved, runner: { connection: resolvePaths(saved), secrets, hostSecrets }, diagnose: 'quorum.diagnoseEtcd' };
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
	const through = { file: entry.file, context: entry.context.name };
	const connection: Connection = { name: plan.cluster.name, endpoints: [], through, access: 'operations' };
	const part = await PlanPart.open(app, key, plan.title);
	return walkPlan(app, part, { plan, runner: { connection, secrets: {} }, isResumed });
}
