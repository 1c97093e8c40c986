import { window } from 'vscode';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { ExpectedError } from '../../base/errors.ts';
import { madeCertificate } from '../../kubernetes/analysis/etcd/made-certificate.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseContext } from './choose-context.ts';
import { diagnoseEntry } from './diagnose-context.ts';

/** Asks each time, because the certificate gives full access to etcd while it is valid. */
export async function diagnoseWithMadeCertificate(app: App, cluster?: unknown): Promise<unknown> {
	const entry = await chooseContext(app, cluster);
	if (!entry) {
		return undefined;
	}
	if (!entry.workload) {
		throw new ExpectedError(t('A client certificate can be issued only for a Cluster API workload cluster.'));
	}
	return (await isApproved(entry, entry.workload))
		? diagnoseEntry(app, entry, { route: 'direct', makeCertificate: true })
		: undefined;
}

async function isApproved(
	{ context }: ContextEntry,
	{ manager, cluster }: NonNullable<ContextEntry['workload']>,
): Promise<boolean> {
	const { secret, minutes, commonName } = madeCertificate(cluster.name);
	const make = t('Create Certificate and Diagnose');
	const question = t('Create a client certificate for the etcd of {0}?', context.name);
	const detail = [
		t(
			'Quorum reads the private key of the etcd CA from secret {0} in {1}.',
			`${cluster.namespace}/${secret}`,
			manager.context.name,
		),
		t(
			'It then creates one client certificate in memory ("{0}", valid for {1} minutes) and connects to etcd through port-forwards to its pods.',
			`CN=${commonName}`,
			minutes,
		),
		t('Keys and certificates are not saved or logged. The cluster is not changed.'),
	].join('\n\n');
	return (await window.showWarningMessage(question, { modal: true, detail }, make)) === make;
}
