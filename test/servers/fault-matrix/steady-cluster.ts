import { startCluster, startSingle, type Cluster, type ClusterOptions } from '../../support/etcd-cluster.ts';
import { idOf, until } from './scene.ts';

/** No stall of a busy machine is this long. */
const electionMs = 10_000;

/**
 * A cluster that the first member leads until `moveLeader`. The first election would take seconds with such a timeout, so the
 * last member starts with the default, wins, hands over, and starts again with the timeout of the others.
 */
export async function startSteadyCluster(options: ClusterOptions): Promise<Cluster> {
	const last = (options.size ?? options.versions?.length ?? 3) - 1;
	if (last === 0) return startSingle(options);
	const cluster = await startCluster({ ...options, electionMs, memberFlags: { [last]: ['--election-timeout=1000'] } });
	try {
		await moveLeader(cluster, 0);
		const member = cluster.member(last);
		await member.kill();
		member.launch([...member.extraFlags, `--election-timeout=${electionMs}`]);
		await untilConnected(cluster);
	} catch (error) {
		await cluster.close();
		throw error;
	}
	return cluster;
}

/** Waits until each member has a connection to all others, and has applied what is committed. */
export async function untilConnected({ members }: Cluster): Promise<void> {
	for (const member of members) {
		await until(`${member.name} is connected to its peers`, async () => {
			const metrics = (await member.get('/metrics'))?.body ?? '';
			return metrics.match(/^etcd_network_active_peers\{.*\} 1$/gm)?.length === members.length - 1;
		});
	}
	await Promise.all(members.map(member => member.ready()));
}

/** A leader gives up a transfer that takes longer than its election timeout, so this tries again. */
export async function moveLeader(cluster: Cluster, index: number): Promise<void> {
	const deadline = Date.now() + 30_000;
	const id = await idOf(cluster, cluster.member(index));
	for (;;) {
		try {
			await cluster.etcdctl(['move-leader', id], { endpoint: cluster.endpoints.join() });
			return;
		} catch (error) {
			if (Date.now() > deadline) throw error;
		}
	}
}
