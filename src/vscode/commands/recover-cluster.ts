import { Uri, workspace } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { HostsFile } from '../../operations/recovery/hosts-file.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../ask-secrets.ts';
import { chooseConnection } from '../choose.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { knownHostsOf } from '../operations/known-hosts.ts';

/** Asks for the cluster, its hosts and a method of recovery, then runs the plan. Changes nothing if canceled. */
export default async function recoverCluster(app: App, arg?: unknown): Promise<PlanEnd | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(
			t(
				'Recovery starts ssh with settings from a file, which an untrusted workspace could use to run programs. Trust this workspace, or open an empty window.',
			),
		);
	}
	const { chooseHosts, hostsFileOf } = await import('../operations/recovery.ts');
	const { readHosts } = await import('../../operations/run/recover/recover.ts');
	const file = arg instanceof Uri || /\.json$/.test(String(arg)) ? hostsFileOf(arg) : undefined;
	const saved = await chooseConnection(app, file === undefined ? arg : undefined);
	const hosts =
		saved &&
		(file === undefined
			? await chooseHosts(saved.connection.name, knownHostsOf(app.session.all(), saved))
			: await readHosts(file));
	return saved && hosts && recover(app, saved, hosts);
}

async function recover(app: App, saved: SavedConnection, hosts: HostsFile): Promise<PlanEnd | undefined> {
	const { chooseSnapshot, chooseWay, showSurvey, surveyHosts } = await import('../operations/recovery.ts');
	const { demandRecovery, planOf } = await import('../../operations/run/recover/recover.ts');
	const seen = await surveyHosts(hosts);
	if (!seen) {
		return undefined;
	}
	await showSurvey(app, seen);
	demandRecovery(seen.decision, 'start');
	const [first] = seen.decision.ways;
	const isStop = first?.kind === 'stop-new-cluster';
	const way = isStop ? first : await chooseWay(seen);
	const snapshot = way?.kind === 'restore-snapshot' ? await chooseSnapshot(seen) : undefined;
	if (way?.kind === 'restore-snapshot' && snapshot === undefined) {
		return undefined;
	}
	const secrets = way && (await secretsFor(app, saved));
	if (!way || !secrets) {
		return undefined;
	}
	app.log.info(t('Recovery: {0}', way.kind));
	const { runPlan } = await import('../operations/run-plan.ts');
	const choice = { kind: way.kind, name: saved.connection.name, ...(snapshot !== undefined && { snapshot }) };
	const plan = await planOf(seen, choice, new AbortController().signal);
	const end = await runPlan(app, saved, secrets, plan, hosts.secrets);
	// Possible losses are only known after the new cluster is stopped.
	return isStop && end?.outcome === 'completed' ? recover(app, saved, hosts) : end;
}
