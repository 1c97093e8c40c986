import { window, workspace } from 'vscode';
import { listLogins } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { renewalPlan } from '../../operations/certificates/renewal-plan.ts';
import { renewCertificatesPlan } from '../../operations/maintenance/renew-certificates.ts';
import type { Plan } from '../../operations/plan.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { surveyCertificates } from '../../operations/run/survey-certificates.ts';
import type { App } from '../app.ts';
import { askHostsText } from '../nodes/ask-hosts.ts';
import { readNodeChoice } from '../nodes/node-hosts.ts';
import { accessToHosts } from './host-access.ts';
import { perform } from './operate-cluster.ts';
import { pickMember } from './pick-member.ts';
import { PlanPart } from './plan-part.ts';
import { choosePlanTarget, type PlanTarget } from './plan-target.ts';
import { walkPlan } from './walk-plan.ts';

/** Asks before it connects to etcd, because an expired certificate prevents that. */
export async function renewInEditor(app: App, cluster: unknown, memberId?: string): Promise<PlanEnd | undefined> {
	const target = await choosePlanTarget(app, cluster);
	const methods = [
		{
			label: t('Renew with kubeadm over SSH'),
			detail: t('Backs up and renews all certificates and kubeconfigs of the nodes, and verifies the new dates.'),
			usesSsh: true,
		},
		{
			label: t('Renew Manually'),
			detail: t('Shows the steps for one member, and verifies the date of its server certificate.'),
			usesSsh: false,
		},
	];
	const placeHolder = t('Select how to renew the certificates. You can review the plan before it runs.');
	const method = target && (await window.showQuickPick(methods, { placeHolder, ignoreFocusOut: true }));
	if (!target || !method) {
		return undefined;
	}
	if (method.usesSsh) {
		return renewOverSsh(app, target);
	}
	const label = t('Renew the certificates of a member');
	return perform(app, target.key, {
		label,
		async plan(state) {
			const id = memberId ?? (await pickMember(state, label));
			return id === undefined ? undefined : renewCertificatesPlan(state, id);
		},
	});
}

/** Runs the plan of `quorum certs renew`. */
async function renewOverSsh(app: App, target: PlanTarget): Promise<PlanEnd | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(t('The renewal starts ssh. Trust this workspace, or open an empty window.'), {
			next: 'trust-workspace',
		});
	}
	const title = t('Renew the certificates of {0}', target.name);
	const text = await askHostsText(app, await app.clusters.find(target.key), title);
	if (text === undefined) {
		return undefined;
	}
	const choice = await readNodeChoice(text, workspace.workspaceFolders?.[0]?.uri.fsPath);
	const logins = listLogins(choice);
	logins.flatMap(({ secrets }) => [secrets?.password, secrets?.passphrase]).forEach(secret => app.log.hide(secret));
	const part = await PlanPart.open(app, target.key, title);
	const retry = part.button(t('Try Again'), () => renewOverSsh(app, target), { isMain: true });
	try {
		part.show({ stage: 'preparing', sentences: [t('Reading the certificates on the nodes…')] }, [
			{ label: t('Cancel'), press: () => part.close() },
		]);
		const found = renewalPlan(await surveyCertificates(logins, part.closed), false, Date.now());
		if (!found) {
			throw new ExpectedError(t('Nothing to renew: none of these hosts is a control plane node.'));
		}
		// An interrupted plan finds its cluster by this name.
		const plan: Plan = { ...found, cluster: { ...found.cluster, name: target.name } };
		const hostSecrets = Object.fromEntries(logins.map(({ ssh, secrets = {} }) => [ssh.name, secrets]));
		return await walkPlan(app, part, { ...(await accessToHosts(app, target, hostSecrets)), plan, retry });
	} catch (error) {
		part.fail(error, retry);
		return undefined;
	}
}

export async function resumeRenewal(app: App, entry: ContextEntry, plan: Plan): Promise<PlanEnd | undefined> {
	const access = await accessToHosts(app, { key: entry.key, name: entry.context.name, entry });
	return walkPlan(app, await PlanPart.open(app, entry.key, plan.title), { ...access, plan, isResumed: true });
}
