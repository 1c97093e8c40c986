import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import type { App } from '../app.ts';
import { prepareDiagnosis } from '../connection/diagnose-connection.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { chooseCluster } from '../ui/choose-cluster.ts';
import { setOfKey } from '../kubernetes/stateful-set-key.ts';
import { withKnownHosts } from '../page/command-link.ts';
import { showDiagnosis } from './run-diagnosis.ts';

/**
 * Diagnoses a connection, a context, a StatefulSet or a backup. Returns the report for tests and other extensions. Only the
 * button Diagnose Again passes `withKnownHosts`: a plan or an assistant must not start ssh.
 */
export async function diagnoseEtcd(app: App, cluster?: unknown, scope?: unknown): Promise<unknown> {
	const key = scope === withKnownHosts ? clusterKeyOf(cluster) : undefined;
	const nodes = key === undefined ? undefined : await (await import('../nodes/ask-hosts.ts')).readKnownHosts(app, key);
	return diagnoseAndTell(app, cluster, false, nodes);
}

export async function diagnoseAndTell(app: App, cluster: unknown, deep: boolean, nodes?: NodeChoice): Promise<unknown> {
	const set = setOfKey(clusterKeyOf(cluster));
	if (set) {
		return (await import('../kubernetes/diagnose-stateful-set.ts')).diagnoseSet(app, set, deep);
	}
	const chosen = await chooseCluster(app, cluster);
	if (!chosen) {
		return undefined;
	}
	if (!('connection' in chosen)) {
		return (await import('../kubernetes/diagnose-context.ts')).diagnoseContext(app, chosen.key, deep, nodes);
	}
	const diagnosis = await prepareDiagnosis(app, chosen, deep);
	return diagnosis && showDiagnosis(app, { ...diagnosis, nodes });
}
