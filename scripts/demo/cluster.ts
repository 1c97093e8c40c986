import { startCluster, type Cluster, type Member } from '../../test/support/etcd-cluster.ts';
import { run } from '../setup/exec.mjs';

const MiB = 1024 * 1024;

/**
 * Problems of the demo cluster, beyond the default thresholds of the checks: 80 % of the quota used, and less than half of a
 * database in use with more than 100 MiB free.
 */
export const demo = {
	version: '3.6',
	names: ['cp-1', 'cp-2'],
	/** Its promotion gives three voters, so that the repaired cluster has no warning. */
	learner: 'cp-3',
	/** This member was never defragmented. */
	fragmented: 'cp-2',
	quotaBytes: 320 * MiB,
	fileBytes: 272 * MiB,
	liveBytes: 112 * MiB,
	/** Sorted. */
	warnings: [
		'etcd/database-fragmented',
		'etcd/even-member-count',
		'etcd/learner-not-promoted',
		'etcd/quota-near-limit',
	],
} as const;

const valueBytes = 64 * 1024;

/** A size in bytes from `etcdctl endpoint status`. */
async function sizeOf(cluster: Cluster, endpoint: string, field: 'DBSize' | 'DBSizeInUse'): Promise<number> {
	const fields = await cluster.etcdctl(['endpoint', 'status', '--write-out=fields'], { endpoint });
	return Number(new RegExp(`^"${field}" : (\\d+)$`, 'm').exec(fields)?.[1]);
}

/** A running learner rejects a defragmentation. */
async function defragmentStopped(member: Member): Promise<void> {
	const { etcdutl } = member.binaries;
	if (etcdutl === undefined) throw new Error(`The demo needs etcdutl beside ${member.binaries.etcd}.`);
	await member.stop();
	await run(etcdutl, ['defrag', `--data-dir=${member.dataDir}`]);
	member.launch();
	await member.ready();
}

/** Each member frees pages in the background after a compaction. */
async function waitUntilCompacted(cluster: Cluster): Promise<void> {
	const limit = (demo.fileBytes + demo.liveBytes) / 2;
	const deadline = Date.now() + 30_000;
	for (const endpoint of cluster.endpoints) {
		while ((await sizeOf(cluster, endpoint, 'DBSizeInUse')) > limit) {
			if (Date.now() > deadline) throw new Error(`${endpoint} did not compact its database.`);
			await new Promise(resolve => setTimeout(resolve, 100));
		}
	}
}

/** Two voters, one of them fragmented and near its quota, and a learner that was not promoted. */
export async function startDemoCluster(): Promise<Cluster> {
	const { version, names, quotaBytes, fileBytes, liveBytes } = demo;
	const cluster = await startCluster({ version, size: names.length, names, quotaBytes, metricsUrls: true });
	try {
		const learner = await cluster.addLearner({ name: demo.learner });
		const fill = { valueBytes, keys: liveBytes / valueBytes, prefix: 'registry' };
		await cluster.fill({ bytes: fileBytes - 8 * MiB, ...fill });
		while ((await sizeOf(cluster, cluster.member(0).clientUrl, 'DBSize')) < fileBytes) {
			await cluster.fill({ bytes: 2 * MiB, ...fill });
		}
		await cluster.etcdctl(['compact', await cluster.revision(), '--physical']);
		await waitUntilCompacted(cluster);
		for (const member of cluster.members) {
			if (member.name === demo.fragmented || member.learner) continue;
			await cluster.etcdctl(['defrag', '--command-timeout=60s'], { endpoint: member.clientUrl });
		}
		await defragmentStopped(learner.member);
	} catch (error) {
		await cluster.close();
		throw error;
	}
	return cluster;
}
