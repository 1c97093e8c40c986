import { startCluster, type Cluster } from '../../support/etcd-cluster.ts';
import { fillUp, followerOf, rootPassword, until, untilPeerIsLost, type Story } from './scene.ts';

const MiB = 1024 * 1024;
const withOldRevisions = (cluster: Cluster) => fillUp(cluster, { bytes: 64 * MiB, keys: 20, prefix: 'filled' });

/** Each cure leaves a small database for the next incident. */
export const spaceStories: readonly Story[] = [
	{
		variants: [
			['3.6', 0],
			['3.4', 0],
		],
		start: version => startCluster({ version, quotaBytes: 16 * MiB }),
		incidents: [
			{
				incident: 'the alarm is left after space was freed',
				async happens(cluster) {
					await withOldRevisions(cluster);
					await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
					for (const endpoint of cluster.endpoints) {
						await cluster.etcdctl(['defrag'], { endpoint });
					}
				},
				cause: 'etcd/alarm-left',
				says: /^Writes fail because the NOSPACE alarm is still active/,
				folds: ['etcd/alarm-nospace'],
			},
			{
				incident: 'only the alarm is known',
				async happens(cluster) {
					await withOldRevisions(cluster);
					return { args: ['--check', 'etcd/alarm-nospace'] };
				},
				cause: 'etcd/alarm-active',
				says: /[Tt]he NOSPACE alarm is active/,
				folds: ['etcd/alarm-nospace'],
			},
			{
				incident: 'old revisions are about to fill the database',
				async happens(cluster) {
					// Parallel writes leave free pages, which would take the file to its quota.
					await cluster.fill({ bytes: 11 * MiB, keys: 20, prefix: 'filled' });
					await until('the database is nearly full', async () => {
						await cluster.fill({ bytes: 64 * 1024, keys: 1, prefix: 'filled' });
						const status = await cluster.etcdctl(['endpoint', 'status'], { json: true });
						return Number(/"dbSizeInUse":(\d+)/.exec(status)?.[1]) > 13.5 * MiB;
					});
				},
				cause: 'etcd/space-used-up',
				says: /[Ww]rites will fail when the database reaches its space quota of 16 MiB/,
				advises: [/quorum compact/],
				folds: ['etcd/quota-near-limit'],
			},
			{
				incident: 'old revisions fill the database, and a voter is down',
				async happens(cluster, which) {
					await withOldRevisions(cluster);
					const follower = await followerOf(cluster, which);
					await follower.kill();
					await untilPeerIsLost(cluster, follower);
				},
				cause: 'etcd/member-down',
				causesAfter: ['etcd/space-used-up'],
				says: /^Writes fail because the database has reached its space quota of 16 MiB \(NOSPACE\)/,
				advises: [/Compaction deletes all older versions/],
				folds: ['etcd/member-unreachable'],
			},
			{
				incident: 'current data fills the database',
				happens: cluster => fillUp(cluster, { bytes: 64 * MiB, prefix: 'current' }),
				cause: 'etcd/space-used-up',
				says: /^Writes fail because the database has reached its space quota of 16 MiB \(NOSPACE\)/,
				advises: [/--quota-backend-bytes=2147483648/],
				folds: ['etcd/alarm-nospace', 'etcd/quota-near-limit'],
			},
		],
	},
	{
		variants: [
			['3.6', 0],
			['3.5', 0],
		],
		start: version => startCluster({ version, size: 1, quotaBytes: 16 * MiB }),
		incidents: [
			{
				incident: 'old revisions fill the database, as the user of an application sees it',
				async happens(cluster) {
					await withOldRevisions(cluster);
					for (const args of [
						['user', 'add', `root:${rootPassword}`],
						['user', 'grant-role', 'root', 'root'],
						['user', 'add', 'app:secret-of-app'],
						['role', 'add', 'app'],
						['role', 'grant-permission', 'app', 'readwrite', '--prefix', 'filled/'],
						['user', 'grant-role', 'app', 'app'],
						['auth', 'enable'],
					]) {
						await cluster.etcdctl(args);
					}
					return {
						args: ['--user', 'app:secret-of-app'],
						rootFlags: [`--user=root:${rootPassword}`],
					};
				},
				cause: 'etcd/space-used-up',
				says: /^Writes fail because the database of m0 has reached its space quota of 16 MiB \(NOSPACE\)/,
				advises: [/--user=root/, /--auto-compaction-retention=1h/, /quorum needs every voter/],
				folds: ['etcd/alarm-nospace', 'etcd/quota-near-limit'],
			},
		],
	},
];
