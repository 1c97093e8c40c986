import type { DiagnoseOptions, Host } from '../app/diagnose.ts';
import { accessOf, type Secrets } from '../etcd/client/connect.ts';
import { answering, openChosen, type KubernetesRun } from '../app/kubernetes/diagnose.ts';
import { accessNeedsOf, diagnoseStatefulSet } from '../app/stateful-set/diagnose-stateful-set.ts';
import { findStatefulSet } from '../app/stateful-set/find-stateful-set.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { findingsOf } from '../engine/report.ts';
import type { Connection } from '../etcd/analysis/connection.ts';
import type { EtcdSet } from '../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { workloadNameOf } from '../kubernetes/client/open-workload.ts';
import type { Flags } from './flags.ts';
import { choiceOf, userOfTerminal } from './kubernetes-flags.ts';

/** Diagnoses the etcd that --namespace, --selector and --statefulset select. */
export async function askStatefulSet(
	flags: Flags,
	given: { readonly connection: Connection; readonly secrets: Secrets },
	options: DiagnoseOptions,
	host: Host,
): Promise<KubernetesRun> {
	const { namespace, selector, statefulset: name, route, readSecrets: readsSecrets, workload } = flags;
	if ([namespace, selector, name].includes('')) {
		throw new ExpectedError(t('--namespace, --selector and --statefulset must not be empty.'));
	}
	if (flags.manifests.length > 0 || flags.makeClientCertificate) {
		throw new ExpectedError(t('--manifests and --make-client-certificate do not apply to etcd in a StatefulSet.'));
	}
	const credentials = await accessOf(given.connection, given.secrets);
	const choice = choiceOf(flags);
	const chosen = { ...options, route, ...(workload !== undefined && { workload: workloadNameOf(workload) }) };
	const opened = await openChosen(choice, chosen, { ...host, ...userOfTerminal });
	const cluster = await answering(opened, options.timeoutMs, host.signal);
	try {
		const set = await findStatefulSet(cluster, { namespace, selector, name }, host.signal);
		// The kubeconfig of a workload cluster is not on this machine, and the current context can change.
		const access = { kubernetes: workload === undefined ? { ...choice, context: cluster.context.name } : undefined };
		const run = await diagnoseStatefulSet(cluster, set, { ...chosen, access, credentials, readsSecrets }, host);
		return { ...run, report: { ...run.report, notes: [...run.report.notes, ...hintsOn(run, set, flags)] } };
	} finally {
		cluster.close();
	}
}

/** The editor asks instead. */
function hintsOn({ report, collected }: KubernetesRun, set: EtcdSet, { route, readSecrets }: Flags): string[] {
	const { needsCertificate, secrets } = accessNeedsOf(set);
	const used = collected.facts.etcdAccess?.used;
	const lacksCertificate = needsCertificate && used !== 'direct' && route !== 'api';
	const lacksPassword = findingsOf(report).some(({ check }) => check === 'etcd/authentication-required');
	const hints: string[] = [];
	if (lacksCertificate) {
		hints.push(t('This etcd requires a client certificate. Give it with --cacert, --cert and --key.'));
	}
	if (lacksCertificate && route === 'metrics') {
		hints.push(t('`--route exec` runs read-only etcdctl commands in its pods instead.'));
	}
	if ((lacksCertificate || lacksPassword) && secrets.length > 0 && !readSecrets) {
		hints.push(t('With `--read-secrets`, Quorum takes the credentials from the Secret {0}.', secrets.join(', ')));
	}
	return hints.length > 0 ? [hints.join(' ')] : [];
}
