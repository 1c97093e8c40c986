import { join } from 'node:path';
import { etcdExecutor } from './etcd/executor.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { nodeExecutor } from './ssh/node-executor.ts';
import { findPlanHost, sshExecutor } from './ssh/ssh-executor.ts';
import { withTokenTrial } from './changes/hosts/token-trial.ts';
import { shellOn } from '../../host/node/shell.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { Executors } from '../executor.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import { withRouteOfPlan } from '../in-pods.ts';
import { isForApiServer, type Plan } from '../plan.ts';
import { accessOf, type Secrets } from '../../connect/connect.ts';
import { kubernetesExecutor } from './kubernetes/executor.ts';
import { objectExecutor } from './kubernetes/object-executor.ts';
import { podExecutor } from './pods/executor.ts';
import { openEtcdPods } from '../../connect/members-of-pods.ts';
import { logExecutor } from './recover/log-executor.ts';
import { configExecutor } from './kubernetes/config-executor.ts';
import { servingExecutor } from './kubernetes/serving-executor.ts';
import { snapshotHostExecutor } from './ssh/snapshot-executor.ts';
import { fileExecutor } from './snapshots/file-executor.ts';

export { lockMembers } from './etcd/member-lock.ts';

/** Everything that can change a cluster, by kind of action. A test ensures that only the plan runner imports this file. */
export async function openExecutors(
	connection: Connection,
	secrets: Secrets,
	hostSecrets: Readonly<Record<string, HostSecrets>>,
	plan: Plan,
	folder = stateFolder(),
): Promise<Executors> {
	const { cluster, restoredId = cluster.id, hosts = [] } = plan;
	if (isForApiServer(plan)) {
		return { kubernetes: kubernetesExecutor(connection.through ?? {}, cluster.id) };
	}
	const { usesExec, through = {} } = withRouteOfPlan(connection, plan);
	if (usesExec) {
		const etcd = podExecutor(await openEtcdPods(through), cluster.id);
		return plan.snapshotHost
			? { etcd, file: fileExecutor(folder), ssh: snapshotHostExecutor(plan.snapshotHost, hostSecrets) }
			: { etcd };
	}
	return {
		etcd: etcdExecutor(await accessOf(connection, secrets), restoredId, cluster.id, { planId: plan.id, folder }),
		file: fileExecutor(folder),
		ssh: sshExecutor(hosts, hostSecrets),
		node: withTokenTrial(nodeExecutor(plan, hostSecrets), (host, signal) =>
			shellOn(findPlanHost(hosts, host), { secrets: hostSecrets[host], signal }),
		),
		object: objectExecutor(hosts, hostSecrets),
		config: configExecutor(hosts, hostSecrets, folder),
		'serving-certificate': servingExecutor(hosts, hostSecrets),
		log: logExecutor(hosts, hostSecrets, join(folder, 'recovery', plan.id)),
	};
}
