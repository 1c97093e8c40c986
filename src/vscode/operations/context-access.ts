import { commands } from 'vscode';
import { demandExec, openEtcdPods, requireCertificate } from '../../connect/members-of-pods.ts';
import { RoleRequired } from '../../connect/role-required.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { reaches } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { CertificateRequired } from '../../operations/in-pods.ts';
import type { Plan } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { etcdFilesOf } from '../settings.ts';
import { isProductionAmong } from './own-copy.ts';
import { PlanPart } from './plan-part.ts';
import { readLogins, withHostSecrets } from './known-logins.ts';
import { walkPlan, type Walk } from './walk-plan.ts';

interface Route {
	readonly pods: readonly EtcdPod[];
	readonly usesExec: boolean;
}

/**
 * The way to the etcd of a context for a plan: port-forwards with the user's client certificate, or else etcdctl in its pods.
 * A resumed plan keeps its way. Undefined if the user cancels, or leaves for a direct connection.
 */
export async function accessThrough(
	app: App,
	part: PlanPart,
	entry: ContextEntry,
	resumed?: Plan,
): Promise<Omit<Walk, 'plan'> | undefined> {
	const route = await findRoute(entry, resumed).catch((error: unknown) =>
		offerOtherWay(app, part, entry, error, resumed),
	);
	if (!route || (route.usesExec && !(await mayRunEtcdctl(app, part, entry, route.pods)))) {
		return undefined;
	}
	const endpoints = route.pods.map(({ clientUrl }) => clientUrl);
	const way = route.usesExec ? { usesExec: true } : etcdFilesOf(entry);
	const found: Connection = { name: entry.context.name, endpoints, through: entry.choice, ...way };
	const isProduction = isProductionAmong(
		found,
		(await app.connections.all()).map(({ connection }) => connection),
	);
	const diagnose = (key: string): Thenable<unknown> => commands.executeCommand('quorum.diagnoseCluster', key);
	return { runner: { connection: { ...found, isProduction }, secrets: {} }, diagnose };
}

async function findRoute(entry: ContextEntry, resumed: Plan | undefined): Promise<Route> {
	if (entry.workload) {
		// Its file is the kubeconfig of the management cluster.
		throw new ExpectedError(t('Add the kubeconfig of this workload cluster, and run the plan on its context.'));
	}
	const opened = await openEtcdPods(entry.choice);
	try {
		const lacksCertificate = !etcdFilesOf(entry) && requireCertificate(opened.pods);
		const usesExec = resumed ? resumed.execContext !== undefined : lacksCertificate;
		if (usesExec) {
			await demandExec(opened);
		} else if (lacksCertificate) {
			throw new CertificateRequired(t('This plan was started with a client certificate of etcd, and needs it again.'));
		}
		return { pods: opened.pods, usesExec };
	} finally {
		opened.cluster.close();
	}
}

/** The section itself offers a missing role or certificate. */
async function offerOtherWay(
	app: App,
	part: PlanPart,
	entry: ContextEntry,
	error: unknown,
	resumed: Plan | undefined,
): Promise<Route | undefined> {
	if (!(error instanceof ExpectedError) || error instanceof RoleRequired || error instanceof CertificateRequired) {
		throw error;
	}
	const sentences = [
		t('The plan cannot reach etcd through the API server.'),
		error.message,
		t('You can also add a direct connection to etcd and run the plan there.'),
	];
	const chosen = await part.ask({ stage: 'preparing', sentences }, [
		{ label: t('Add Connection…'), value: 'add', isMain: true },
		{ label: t('Try Again'), value: 'retry' },
		{ label: t('Cancel'), value: 'cancel' },
	]);
	if (chosen === 'add') {
		void commands.executeCommand('quorum.addConnection');
	}
	return chosen === 'retry'
		? findRoute(entry, resumed).catch((again: unknown) => offerOtherWay(app, part, entry, again, resumed))
		: undefined;
}

/** Only for the commands that read the state. The user allows those that change it with the plan. */
async function mayRunEtcdctl(
	app: App,
	part: PlanPart,
	entry: ContextEntry,
	pods: readonly EtcdPod[],
): Promise<boolean> {
	if (reaches((await app.kubernetes.etcdOf(entry)).options().route, 'exec')) {
		return true;
	}
	const sentences = [
		t('Run read-only etcdctl commands in {0}?', pods.map(({ name }) => name).join(', ')),
		t('The plan needs the state of each member. Nothing changes before you approve it.'),
	];
	const chosen = await part.ask({ stage: 'preparing', sentences }, [
		{ label: t('Allow for This Plan'), value: true, isMain: true },
		{ label: t('Cancel'), value: false },
	]);
	return chosen === true;
}

/** Resumes a plan that ran through a context. The plan runner verifies that it is the same cluster. */
export async function resumeThrough(app: App, entry: ContextEntry, plan: Plan): Promise<PlanEnd | undefined> {
	const part = await PlanPart.open(app, entry.key, plan.title);
	const retry = part.button(t('Try Again'), () => resumeThrough(app, entry, plan), { isMain: true });
	try {
		const access = await accessThrough(app, part, entry, plan);
		if (access) {
			const logins = plan.snapshotHost ? await readLogins(app, entry.key) : [];
			return await walkPlan(app, part, { ...withHostSecrets(access, logins), plan, isResumed: true });
		}
		part.close();
	} catch (error) {
		part.fail(error, retry);
	}
	return undefined;
}
