import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { etcdBinaries } from '../../support/etcd-binaries.ts';
import { startCluster, type Cluster, type EtcdVersion } from '../../support/etcd-cluster.ts';

/**
 * A cluster of etcd 3.4 is restored from its own snapshot and upgraded member by member. The old members are still in the
 * database, and etcd 3.6 reads the member list from there.
 */
export async function membersFromBeforeRestore(newest: EtcdVersion): Promise<Cluster> {
	const cluster = await startCluster({ version: '3.4' });
	try {
		const snapshot = join(cluster.dir, 'snapshot.db');
		await write(cluster);
		await cluster.etcdctl(['snapshot', 'save', snapshot]);
		await Promise.all(cluster.members.map(member => member.stop()));
		const { etcdctl } = await etcdBinaries('3.4');
		const initial = `--initial-cluster=${cluster.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')}`;
		for (const { name, peerUrl, dataDir } of cluster.members) {
			rmSync(dataDir, { recursive: true });
			await run(
				etcdctl,
				[
					...['snapshot', 'restore', snapshot, `--name=${name}`, `--data-dir=${dataDir}`, initial],
					...['--initial-cluster-token=restored', `--initial-advertise-peer-urls=${peerUrl}`],
				],
				{ env: { ...process.env, ETCDCTL_API: '3' } },
			);
		}
		for (const member of cluster.members) member.launch(['--snapshot-count=50']);
		await Promise.all(cluster.members.map(member => member.ready()));
		await write(cluster);
		// A member skips no minor version.
		for (const version of (['3.5', '3.6', '3.7'] as const).filter(each => each <= newest)) {
			await upgrade(cluster, version);
			await write(cluster);
		}
		return cluster;
	} catch (error) {
		await cluster.close();
		throw error;
	}
}

/** More than `--snapshot-count`, so that each member writes a snapshot. */
async function write(cluster: Cluster): Promise<void> {
	await cluster.fill({ bytes: 120 * 100, valueBytes: 100 });
}

async function upgrade(cluster: Cluster, version: EtcdVersion): Promise<void> {
	for (const member of cluster.members) {
		// etcd 3.6 cannot replay the entries of 3.4, so the older versions must write snapshots. It runs with the default.
		if (version === '3.6') member.removeFlags(['--snapshot-count']);
		await member.changeVersion(version);
		await member.ready();
	}
	await cluster.decided(version);
}
