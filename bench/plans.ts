import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { measureCommand, printGrowth, type Cost } from './command-cost.ts';
import {
	cordonedNode,
	raiseAlarm,
	smallMebibytes,
	smallPods,
	startFilledEtcd,
	withChangedCluster,
} from './plan-inputs.ts';

/** Measures the checks before a plan, `fix` and `--baseline`, on an input and on one of ten times its size. Build first. */
const dir = makeTempDir('bench');
const measure = (args: readonly string[], expected: RegExp): Promise<Cost> => measureCommand(args, expected, dir);

async function measureEtcd(mebibytes: number): Promise<{ readonly gate: Cost; readonly fix: Cost }> {
	const cluster = await startFilledEtcd(mebibytes);
	try {
		const endpoints = `--endpoints=${cluster.endpoints.join()}`;
		const gate = await measure(['defrag', endpoints, '--dry-run'], /Defragment/);
		const consent = ['--unlock', '--yes', `--cluster=${await raiseAlarm(cluster)}`];
		return { gate, fix: await measure(['fix', endpoints, ...consent], /No cause is left/) };
	} finally {
		await cluster.close();
	}
}

function measureBaseline(pods: number): Promise<Cost> {
	return withChangedCluster(pods, dir, (diagnose, recording) =>
		measure([...diagnose, `--baseline=${recording}`], cordonedNode),
	);
}

try {
	const etcd = [await measureEtcd(smallMebibytes), await measureEtcd(10 * smallMebibytes)];
	printGrowth(
		`the checks before a plan, ${smallMebibytes} MiB`,
		etcd.map(({ gate }) => gate),
	);
	printGrowth(
		`fix of an alarm, ${smallMebibytes} MiB`,
		etcd.map(({ fix }) => fix),
	);
	printGrowth(`diagnose --baseline, ${smallPods} pods`, [
		await measureBaseline(smallPods),
		await measureBaseline(10 * smallPods),
	]);
} finally {
	removeTempDir(dir);
}
