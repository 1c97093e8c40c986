import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { t } from '../../base/localize.ts';
import { withSourceHost } from '../../operations/recovery/hosts-file.ts';
import { adviceWithQuorum, demandRecovery, planOf, whyWithoutRecovery } from '../../operations/run/recover/recover.ts';
import type { App } from '../app.ts';
import { inspectHosts, showManualSteps } from './inspect-hosts.ts';
import { chooseClusterHosts, type ClusterHosts } from './recovery-hosts.ts';
import { chooseSnapshot, chooseSource, chooseWay } from './recovery.ts';

/** Asks for the cluster, its hosts and a method of recovery, then runs the plan. Changes nothing if canceled. */
export async function recoverCluster(app: App, arg?: unknown): Promise<PlanEnd | undefined> {
	const cluster = await chooseClusterHosts(app, arg, [
		{ title: t('Show Manual Steps'), run: ({ context }) => showManualSteps(app, context.name, []) },
	]);
	return cluster && recover(app, cluster);
}

async function recover(app: App, given: ClusterHosts): Promise<PlanEnd | undefined> {
	const inspected = await inspectHosts(app, given, 'recover');
	if (!inspected) {
		return undefined;
	}
	const { cluster, seen } = inspected;
	const { saved, secrets, hosts } = cluster;
	const [first] = seen.decision.ways;
	const hasOtherAdvice = whyWithoutRecovery(seen) !== undefined || adviceWithQuorum(seen).length > 0;
	if (first?.kind === 'choose-source' && seen.decision.choice?.hosts.length && !hasOtherAdvice) {
		const source = await chooseSource(seen);
		return source === undefined ? undefined : recover(app, { ...cluster, hosts: withSourceHost(hosts, source) });
	}
	demandRecovery(seen, 'start');
	const isStop = first?.kind === 'stop-new-cluster';
	const way = isStop ? first : await chooseWay(seen);
	const snapshot = way?.kind === 'restore-snapshot' ? await chooseSnapshot(seen) : undefined;
	if (!way || (way.kind === 'restore-snapshot' && snapshot === undefined)) {
		return undefined;
	}
	app.log.info(t('Recovery: {0}', way.kind));
	const { runPlan } = await import('./run-plan.ts');
	const choice = { kind: way.kind, name: saved.connection.name, ...(snapshot !== undefined && { snapshot }) };
	const plan = await planOf(seen, choice, new AbortController().signal);
	const end = await runPlan(app, saved, secrets, plan, hosts.secrets);
	// Possible losses are only known after the new cluster is stopped.
	return isStop && end?.outcome === 'completed' ? recover(app, cluster) : end;
}
