import { join } from 'node:path';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { startKubeApiServer } from '../test/support/kube-apiserver.ts';
import { Writer } from '../test/support/load.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { measureCommand, printGrowth, type Cost } from './command-cost.ts';
import { nodeOf, nodes, podOf, writeAll } from './large-cluster.ts';
import { sized } from './size.ts';

/** Measures the checks before a plan, `fix` and `--baseline`, on an input and on one of ten times its size. Build first. */
const dir = makeTempDir('bench');
const measure = (args: readonly string[], expected: RegExp): Promise<Cost> => measureCommand(args, expected, dir);

async function measureEtcd(mebibytes: number): Promise<{ readonly gate: Cost; readonly fix: Cost }> {
	const cluster = await startCluster({ size: 3, quotaBytes: 2 * 1024 ** 3 });
	try {
		await cluster.fill({ bytes: mebibytes * 1024 ** 2, valueBytes: 32 * 1024 });
		const endpoints = `--endpoints=${cluster.endpoints.join()}`;
		const gate = await measure(['defrag', endpoints, '--dry-run'], /Defragment/);
		const list = await cluster.etcdctl(['member', 'list'], { json: true });
		const [, clusterId = '', memberID] = /"cluster_id":(\d+),"member_id":(\d+)/.exec(list) ?? [];
		const body = JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID });
		await fetch(`${cluster.member(0).clientUrl}/v3/maintenance/alarm`, { method: 'POST', body });
		const consent = ['--unlock', '--yes', `--cluster=${BigInt(clusterId).toString(16)}`];
		return { gate, fix: await measure(['fix', endpoints, ...consent], /No cause is left/) };
	} finally {
		await cluster.close();
	}
}

async function measureBaseline(pods: number): Promise<Cost> {
	const server = await startKubeApiServer({ etcd: { quotaBytes: 2 * 1024 ** 3 } });
	try {
		const writer = new Writer(server.etcd.member(0).clientUrl);
		await writeAll(writer, nodes, nodeOf);
		await writeAll(writer, pods, podOf);
		writer.close();
		await server.restart();
		const diagnose = ['diagnose', `--kubeconfig=${server.kubeconfig()}`, '--window=0', '--keep-runs=0'];
		const recording = join(dir, `${pods}.json`);
		await measure([...diagnose, `--record=${recording}`], /team-0\/app-0/);
		await server.request('PATCH', '/api/v1/nodes/node-0', { spec: { unschedulable: true } });
		return await measure([...diagnose, `--baseline=${recording}`], /node-0.*(?:unschedulable|cordoned)/);
	} finally {
		await server.close();
	}
}

try {
	const [mebibytes, pods] = [sized(30, 1), sized(1000, 100)];
	const etcd = [await measureEtcd(mebibytes), await measureEtcd(10 * mebibytes)];
	printGrowth(
		`the checks before a plan, ${mebibytes} MiB`,
		etcd.map(({ gate }) => gate),
	);
	printGrowth(
		`fix of an alarm, ${mebibytes} MiB`,
		etcd.map(({ fix }) => fix),
	);
	printGrowth(`diagnose --baseline, ${pods} pods`, [await measureBaseline(pods), await measureBaseline(10 * pods)]);
} finally {
	removeTempDir(dir);
}
