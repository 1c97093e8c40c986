import { join } from 'node:path';
import { startCluster, type Cluster } from '../test/support/etcd-cluster.ts';
import { startKubeApiServer } from '../test/support/kube-apiserver.ts';
import { Writer } from '../test/support/load.ts';
import { measureCommand } from './command-cost.ts';
import { nodeOf, nodes, podOf, writeAll } from './large-cluster.ts';
import { sized } from './size.ts';

/** The small inputs for plans and comparisons. The large ones have ten times their size. */
export const [smallMebibytes, smallPods] = [sized(30, 1), sized(1000, 100)];

export async function startFilledEtcd(mebibytes: number): Promise<Cluster> {
	const cluster = await startCluster({ size: 3, quotaBytes: 2 * 1024 ** 3 });
	await cluster.fill({ bytes: mebibytes * 1024 ** 2, valueBytes: 32 * 1024 });
	return cluster;
}

/** Returns the ID of the cluster. */
export async function raiseAlarm(cluster: Cluster): Promise<string> {
	const list = await cluster.etcdctl(['member', 'list'], { json: true });
	const [, clusterId = '', memberID] = /"cluster_id":(\d+),"member_id":(\d+)/.exec(list) ?? [];
	const body = JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID });
	await fetch(`${cluster.member(0).clientUrl}/v3/maintenance/alarm`, { method: 'POST', body });
	return BigInt(clusterId).toString(16);
}

/** Records a cluster in `dir`, and cordons a node. `work` gets the arguments of a diagnosis, and the recording. */
export async function withChangedCluster<T>(
	pods: number,
	dir: string,
	work: (diagnose: readonly string[], recording: string) => Promise<T>,
): Promise<T> {
	const server = await startKubeApiServer({ etcd: { quotaBytes: 2 * 1024 ** 3 } });
	try {
		const writer = new Writer(server.etcd.member(0).clientUrl);
		await writeAll(writer, nodes, nodeOf);
		await writeAll(writer, pods, podOf);
		writer.close();
		await server.restart();
		const diagnose = ['diagnose', `--kubeconfig=${server.kubeconfig()}`, '--window=0', '--keep-runs=0'];
		const recording = join(dir, `${pods}.json`);
		await measureCommand([...diagnose, `--record=${recording}`], /team-0\/app-0/, dir);
		await server.request('PATCH', '/api/v1/nodes/node-0', { spec: { unschedulable: true } });
		return await work(diagnose, recording);
	} finally {
		await server.close();
	}
}

/** How a report shows the change of `withChangedCluster`. */
export const cordonedNode = /node-0.*(?:unschedulable|cordoned)/;
