import { commands } from 'vscode';
import { membersOfPods } from '../../connect/members-of-pods.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { Plan } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { etcdFilesOf } from '../settings.ts';
import { isProductionAmong } from './own-copy.ts';
import { PlanPart } from './plan-part.ts';
import { walkPlan, type Walk } from './walk-plan.ts';

/**
 * The way to the etcd of a context for a plan: port-forwards to its pods, with the user's client certificate. If something
 * is missing, says so on the page and offers it. Undefined if the user cancels, or leaves for a direct connection.
 */
export async function accessThrough(
	app: App,
	part: PlanPart,
	entry: ContextEntry,
): Promise<Omit<Walk, 'plan'> | undefined> {
	const through = entry.choice;
	const direct = t(
		'You can also add a direct connection to etcd and run the plan there, or follow the steps in the finding.',
	);
	const add = { label: t('Add Connection…'), value: 'quorum.addConnection' };
	const cancel = { label: t('Cancel'), value: undefined };
	let urls: readonly string[];
	try {
		if (entry.workload) {
			// Its file is the kubeconfig of the management cluster.
			throw new ExpectedError(t('Add the kubeconfig of this workload cluster, and run the plan on its context.'));
		}
		({ urls } = await membersOfPods(through));
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		const sentences = [t('The plan cannot reach etcd through the API server.'), error.message, direct];
		return leaveFor(await part.ask({ stage: 'preparing', sentences }, [{ ...add, isMain: true }, cancel]));
	}
	while (!etcdFilesOf(entry) && urls.some(url => url.startsWith('https:'))) {
		const choose = { label: t('Choose etcd Certificates…'), value: 'quorum.chooseEtcdCertificates', isMain: true };
		const sentences = [
			t('The plan needs a client certificate for etcd on this machine.'),
			t(
				'It connects by port-forwards to the etcd pods. With kubeadm, the files are in /etc/kubernetes/pki/etcd on a control-plane node.',
			),
			direct,
		];
		const command = await part.ask({ stage: 'preparing', sentences }, [choose, add, cancel]);
		if (command !== choose.value) {
			return leaveFor(command);
		}
		await commands.executeCommand(command, entry.key);
	}
	const found: Connection = { name: entry.context.name, endpoints: urls, through, ...etcdFilesOf(entry) };
	const isProduction = isProductionAmong(
		found,
		(await app.connections.all()).map(({ connection }) => connection),
	);
	return { runner: { connection: { ...found, isProduction }, secrets: {} }, diagnose: 'quorum.diagnoseCluster' };
}

/** Resumes a plan that ran through a context. The plan runner verifies that it is the same cluster. */
export async function resumeThrough(app: App, entry: ContextEntry, plan: Plan): Promise<PlanEnd | undefined> {
	const part = await PlanPart.open(app, entry.key, plan.title);
	try {
		const access = await accessThrough(app, part, entry);
		if (access) {
			return await walkPlan(app, part, { ...access, plan, isResumed: true });
		}
		part.close();
	} catch (error) {
		part.fail(error);
	}
	return undefined;
}

function leaveFor(command: string | undefined): undefined {
	if (command !== undefined) {
		void commands.executeCommand(command);
	}
	return undefined;
}
