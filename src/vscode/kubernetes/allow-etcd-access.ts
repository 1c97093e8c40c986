import { env, window } from 'vscode';
import { reviewEtcdAccess, type PossibleAccess } from '../../app/kubernetes/review-etcd-access.ts';
import { t } from '../../base/localize.ts';
import { etcdctlCommands } from '../../kubernetes/client/calls.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { EtcdRoute } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import { chooseContext } from './choose-context.ts';
import { diagnoseEntry } from './diagnose-context.ts';
import { withProgress } from '../ui/progress.ts';

/** Finds the deepest access to etcd that the permissions allow, remembers it, and diagnoses. Returns the report. */
export async function allowEtcdAccess(app: App, cluster?: unknown): Promise<unknown> {
	const entry = await chooseContext(app, cluster);
	if (!entry) {
		return undefined;
	}
	const memory = await app.kubernetes.etcdOf(entry);
	const { route: present, etcd } = memory.options();
	const possible = await review(app, entry, etcd !== undefined);
	if (!possible) {
		return undefined;
	}
	const {
		routes: [best = present],
		denied,
	} = possible;
	if (best === present && denied) {
		void offerRole(entry, denied);
		return undefined;
	}
	const route = best === 'metrics' ? best : await confirm(entry, best, possible);
	if (route === undefined) {
		return undefined;
	}
	await memory.allow(route);
	return diagnoseEntry(app, entry);
}

function review(app: App, entry: ContextEntry, hasCertificate: boolean): Promise<PossibleAccess | undefined> {
	const title = t('Checking your permissions in {0}', entry.context.name);
	return withProgress(title, async ({ signal }) => {
		const live = await app.kubernetes.cluster(entry);
		return reviewEtcdAccess(await live.open(), hasCertificate, signal);
	});
}

/** Also with a certificate, because etcdctl is used if a port-forward is denied. */
async function confirm(
	{ context }: ContextEntry,
	best: EtcdRoute,
	{ pods, routes }: PossibleAccess,
): Promise<EtcdRoute | undefined> {
	const [allow, onlyMetrics] = [t('Allow'), t('Only Read Metrics')];
	const names = pods.map(({ name }) => name).join(', ');
	const commands = Object.values(etcdctlCommands)
		.map(words => words.join(' '))
		.join(', ');
	const detail = [
		best === 'direct'
			? t(
					'Quorum connects to {0} through port-forwards, with the saved client certificate. If that is denied, it runs these read-only etcdctl commands in the pods: {1}.',
					names,
					commands,
				)
			: t('Quorum runs these read-only etcdctl commands in {0}: {1}.', names, commands),
		t('etcdctl runs in each diagnosis, and also while the cluster is visible: after a change and every 5 min.'),
		t(
			'While the cluster is visible, Quorum also checks the members through port-forwards if you may open them. The cluster is not changed. This is remembered until you select Revoke Access on its page.',
		),
	].join('\n\n');
	const choices = routes.includes('metrics') ? [allow, onlyMetrics] : [allow];
	const question = t('Allow access to the etcd of {0}?', context.name);
	const chosen = await window.showWarningMessage(question, { modal: true, detail }, ...choices);
	return chosen === allow ? best : chosen === onlyMetrics ? 'metrics' : undefined;
}

async function offerRole(
	{ context }: ContextEntry,
	{ reason, role }: NonNullable<PossibleAccess['denied']>,
): Promise<void> {
	const message = t('Your permissions allow no further access to the etcd of {0}. {1}', context.name, reason);
	if (await window.showWarningMessage(message, t('Copy Missing RBAC Role'))) {
		await env.clipboard.writeText(role);
		void window.showInformationMessage(
			t('The role was copied. Send it to the person who grants permissions in {0}.', context.name),
		);
	}
}
