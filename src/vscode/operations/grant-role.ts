import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { missingRole } from '../kubernetes/copy-role.ts';
import { readRunSettings } from '../settings.ts';
import { runAtApiServer } from './run-plan.ts';

/** Applies the missing role of a run with the permissions of the context that the user selects. */
export async function grantRole(app: App, target: unknown): Promise<PlanEnd | undefined> {
	const missing = await missingRole(app, target);
	const entry = missing && (await chooseContext(app, undefined));
	if (entry?.workload) {
		const message = t('Add the kubeconfig of this workload cluster, and run the plan on its context.');
		void window
			.showWarningMessage(message, t('Copy Missing RBAC Role'))
			.then(chosen => chosen && commands.executeCommand('quorum.copyRole', target));
		return undefined;
	}
	if (!missing || !entry) {
		return undefined;
	}
	const { grantPlan, rolesIn } = await import('../../operations/maintenance/grant-role.ts');
	const { readPlanCluster } = await import('../../operations/run/kubernetes/plan-cluster.ts');
	const { timeoutMs } = readRunSettings();
	const through = entry.choice;
	const host = { env: process.env, signal: new AbortController().signal, timeoutMs };
	const kubectl = [...(through.file === undefined ? [] : ['--kubeconfig', through.file]), '--context', through.context];
	const plan = grantPlan(await readPlanCluster(through, host), rolesIn(missing.role), kubectl, Date.now());
	const end = await runAtApiServer(app, entry, plan, { key: missing.source.key });
	if (end?.outcome === 'completed' && missing.source.kind === 'kubernetes') {
		void commands.executeCommand('quorum.diagnoseCluster', missing.source.key);
	}
	return end;
}
