import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import { accessOf } from '../../connect/connect.ts';
import type { EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';
import { answering, openChosen, type KubernetesHost, type KubernetesRun } from '../kubernetes/diagnose.ts';
import { accessNeedsOf, diagnoseStatefulSet } from '../stateful-set/diagnose-stateful-set.ts';
import { findStatefulSet } from '../stateful-set/find-stateful-set.ts';
import type { StatefulSetSource } from './source.ts';

/** Opens the cluster, finds the selected StatefulSet, and diagnoses its etcd. */
export async function diagnoseSelectedSet(
	{ choice, selection, reach, connection, secrets }: StatefulSetSource,
	common: DiagnoseOptions,
	host: KubernetesHost,
): Promise<KubernetesRun> {
	const credentials = await accessOf(connection, secrets);
	const options = { ...common, ...reach };
	const cluster = await answering(await openChosen(choice, options, host), options.timeoutMs, host.signal);
	try {
		const set = await findStatefulSet(cluster, selection, host.signal);
		// The kubeconfig of a workload cluster is not on this machine, and the current context can change.
		const access = { kubernetes: reach.workload ? undefined : { ...choice, context: cluster.context.name } };
		const run = await diagnoseStatefulSet(cluster, set, { ...options, access, credentials }, host);
		return { ...run, report: { ...run.report, notes: [...run.report.notes, ...suggestFlags(run, set, reach)] } };
	} finally {
		cluster.close();
	}
}

/** The editor asks instead. */
function suggestFlags(
	{ report, collected }: KubernetesRun,
	set: EtcdSet,
	{ route, readsSecrets }: StatefulSetSource['reach'],
): string[] {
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
	if ((lacksCertificate || lacksPassword) && secrets.length > 0 && !readsSecrets) {
		hints.push(t('With `--read-secrets`, Quorum takes the credentials from the Secret {0}.', secrets.join(', ')));
	}
	return hints.length > 0 ? [hints.join(' ')] : [];
}
