import { startCluster, type Cluster, type Member } from '../../support/etcd-cluster.ts';
import { fillUp, initialOf, until, wipe, type Story } from './scene.ts';

const MiB = 1024 * 1024;

/** The health check is a linearizable read, after which the other member knows that all writes are committed. */
async function killFirst(cluster: Cluster): Promise<Member> {
	await cluster.member(1).ready();
	await cluster.member(0).kill();
	// Until it steps down, a leader sends heartbeats, which make a member with a shorter log panic.
	await until('the other member has no leader', async () => {
		const page = await cluster.member(1).get('/metrics');
		return page?.body.includes('\netcd_server_has_leader 0\n') === true;
	});
	return cluster.member(0);
}

/** The first endpoint gets a cluster of its own, with another ID. */
async function wipeFirst(cluster: Cluster): Promise<void> {
	const member = await killFirst(cluster);
	wipe(member);
	member.launch(['--initial-cluster-state=new', initialOf([member])]);
	await member.ready();
}

/** Clusters that are not three voters. */
export const sizeStories: readonly Story[] = [
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, size: 2 }),
		incidents: [
			{
				incident: 'one of two members has lost its data',
				async happens(cluster) {
					await wipeFirst(cluster);
					return { args: ['--timeout', '3s'] };
				},
				cause: 'etcd/own-cluster',
				says: /^Reads and writes fail because m0 belongs to another cluster/,
				folds: ['etcd/cluster-ids-differ'],
			},
			{
				incident: 'one of two members is started with --force-new-cluster',
				async happens(cluster) {
					const forced = await killFirst(cluster);
					forced.launch(['--force-new-cluster']);
					await forced.ready();
					await until('the other member ends', async () => !cluster.member(1).running);
				},
				cause: 'etcd/forced-new-cluster',
				says: /m0 lists only itself/,
				folds: ['etcd/member-unreachable', 'etcd/single-member'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		async start(version) {
			const cluster = await startCluster({ version, quotaBytes: 16 * MiB });
			await cluster.addLearner();
			return cluster;
		},
		incidents: [
			{
				incident: 'old revisions fill the databases of the voters and of a learner',
				happens: cluster => fillUp(cluster, { bytes: 64 * MiB, keys: 20, prefix: 'filled' }),
				cause: 'etcd/space-used-up',
				says: /^Writes fail because the database.* has reached its space quota/,
				folds: ['etcd/alarm-nospace'],
			},
		],
	},
];
