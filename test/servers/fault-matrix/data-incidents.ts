import { cpSync, renameSync } from 'node:fs';
import { startCluster, type Cluster, type Member } from '../../support/etcd-cluster.ts';
import { startInNamespaces } from './namespaces.ts';
import {
	acknowledgeKeys,
	followerOf,
	idOf,
	initialOf,
	leaderOf,
	settle,
	until,
	untilJoined,
	wipe,
	type Happened,
	type Incident,
	type Story,
} from './scene.ts';

/** Each transfer of the leadership starts the next term. */
async function raiseTerm(cluster: Cluster, members: readonly Member[], wanted: number): Promise<void> {
	const endpoint = members.map(({ clientUrl }) => clientUrl).join();
	for (;;) {
		const rows = (await cluster.etcdctl(['endpoint', 'status', '--write-out=fields'], { endpoint })).split('\n\n');
		const field = (row = '', name: string) => new RegExp(`"${name}" : (\\d+)`).exec(row)?.[1] ?? '0';
		if (Number(field(rows[0], 'RaftTerm')) >= wanted) return;
		const follower = rows.find(row => field(row, 'MemberID') !== field(row, 'Leader'));
		const id = BigInt(field(follower, 'MemberID')).toString(16);
		await cluster.etcdctl(['move-leader', id], { endpoint: (await leaderOf(cluster)).clientUrl });
	}
}

/** Changes a value on the disk of a follower. */
async function corrupt(cluster: Cluster, which: 0 | 1): Promise<Member> {
	const follower = await followerOf(cluster, which);
	const value = Buffer.alloc(1000, 'sound');
	await cluster.etcdctl(['put', 'altered', value.toString()], { endpoint: follower.clientUrl });
	await cluster.corruptMember(cluster.members.indexOf(follower), value, Buffer.alloc(1000, 'harm!'), { wait: false });
	await untilJoined(follower);
	return follower;
}

/** Swaps the data of both followers. While one of them leads, the other one cannot join. */
async function swapData(cluster: Cluster, leader: 'swapped' | 'untouched'): Promise<Happened> {
	const [untouched, first, second] = await Promise.all([
		leaderOf(cluster),
		followerOf(cluster, 0),
		followerOf(cluster, 1),
	]);
	await Promise.all([first.stop(), second.stop()]);
	renameSync(first.dataDir, `${first.dataDir}.swap`);
	renameSync(second.dataDir, first.dataDir);
	renameSync(`${first.dataDir}.swap`, second.dataDir);
	first.launch();
	await first.ready();
	const [wanted, present] = [leader === 'swapped' ? first : untouched, await leaderOf(cluster)];
	if (present !== wanted) {
		const status = await cluster.etcdctl(['endpoint', 'status'], { endpoint: wanted.clientUrl });
		await cluster.etcdctl(['move-leader', status.split(', ')[1] ?? ''], { endpoint: present.clientUrl });
	}
	second.launch();
	const members = second.peerUrl + '/members';
	await until(`${second.name} has started`, () =>
		fetch(members).then(
			({ ok }) => ok,
			() => false,
		),
	);
	if (leader === 'untouched') await second.ready();
	return { args: ['--timeout', '3s'] };
}

const withoutPlans: readonly Incident[] = [
	{
		incident: 'two members lost their data, and the third one follows them',
		async happens(cluster) {
			const [kept, ...emptied] = [cluster.member(0), cluster.member(1), cluster.member(2)] as const;
			// In the same term and with a longer log, raft does not notice that the logs differ.
			await raiseTerm(cluster, cluster.members, 5);
			await acknowledgeKeys(cluster, 200);
			await Promise.all(cluster.members.map(member => member.kill()));
			for (const member of emptied) {
				wipe(member);
				member.launch([initialOf(cluster.members), '--initial-cluster-state=new']);
			}
			await Promise.all(emptied.map(untilJoined));
			await raiseTerm(cluster, emptied, 5);
			await cluster.fill({ bytes: 3000, valueBytes: 10, keys: 1, member: 1 });
			kept.launch();
			await kept.ready();
		},
		cause: 'etcd/data-corrupt',
		says: /m0 has more data than the majority, which may have lost it/,
		advises: [/m0 has 221 keys/, /m1 has 1 key /],
		folds: ['etcd/data-differs'],
	},
	{
		incident: 'a member is started with a copy of the data of another one',
		async happens(cluster, which) {
			const [copy, source] = await Promise.all([followerOf(cluster, which), followerOf(cluster, which ? 0 : 1)]);
			await copy.stop();
			wipe(copy);
			source.pause();
			cpSync(source.dataDir, copy.dataDir, { recursive: true });
			source.resume();
			copy.launch([]);
			await settle(3000);
		},
		cause: 'etcd/copied-data',
		says: /m\d was started with the data directory of another member/,
		advises: [/1\) Continue only if the data of the member at \S+ has the member ID/],
		folds: [],
	},
];

const withPlans: readonly Incident[] = [
	{
		incident: 'a member with old data is started with --force-new-cluster',
		async happens(cluster, which) {
			const forced = await followerOf(cluster, which);
			await forced.stop();
			await acknowledgeKeys(cluster, 200);
			forced.launch(['--force-new-cluster']);
			await forced.ready();
			await until('the other members end', async () => cluster.members.filter(({ running }) => running).length === 1);
		},
		cause: 'etcd/forced-new-cluster',
		says: /m\d lists only itself, and may have been forced into a cluster of its own/,
		folds: ['etcd/member-unreachable', 'etcd/single-member'],
	},
	{
		incident: 'a value on the disk of a member has changed',
		happens: async (cluster, which) => void (await corrupt(cluster, which)),
		cause: 'etcd/data-corrupt',
		says: /m\d differs from the majority/,
		folds: ['etcd/data-differs'],
	},
];

/** Incidents in which the wrong action loses data. */
export const dataStories: readonly Story[] = [
	{
		variants: [
			['3.6', 0],
			['3.5', 1],
		],
		start: version => startCluster({ version }),
		incidents: withPlans,
	},
	{ variants: [['3.6', 0]], start: version => startCluster({ version }), incidents: withoutPlans },
	{
		variants: [
			['3.6', 0],
			['3.5', 0],
		],
		start: startInNamespaces,
		incidents: [
			{
				incident: 'two members have swapped their data, and one of them leads',
				happens: cluster => swapData(cluster, 'swapped'),
				cause: 'etcd/swapped-data',
				says: /[Tt]he members on \S+ and \S+ may have swapped their data/,
				advises: [/\(act now\)/, /1\) Continue only if the data at \S+ has the member ID/],
				folds: ['etcd/member-unreachable', 'etcd/member-name-ambiguous'],
			},
			{
				incident: 'two followers have swapped their data',
				happens: cluster => swapData(cluster, 'untouched'),
				cause: 'etcd/swapped-data',
				says: /^The members on \S+ and \S+ have swapped their data.* one more failure loses quorum/,
				advises: [/\(act now\)/],
				folds: ['etcd/peer-inactive'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, flags: ['--corrupt-check-time=1s'] }),
		incidents: [
			{
				incident: 'etcd has detected a changed value',
				async happens(cluster, which) {
					await corrupt(cluster, which);
					await until('the alarm is raised', async () =>
						(await cluster.etcdctl(['alarm', 'list'])).includes('CORRUPT'),
					);
				},
				cause: 'etcd/data-corrupt',
				says: /fail because the data on m\d differs from the majority/,
				folds: ['etcd/data-differs', 'etcd/alarm-corrupt'],
			},
			{
				incident: 'a corrupt leader raises the alarm for the sound members',
				async happens(cluster, which) {
					const leader = await leaderOf(cluster);
					const id = await idOf(cluster, await corrupt(cluster, which));
					await cluster.etcdctl(['move-leader', id], { endpoint: leader.clientUrl });
					// etcd blames only the first peer that differs, which can be either of the two.
					await until('a sound member is blamed', async () => {
						const blamed = (await cluster.etcdctl(['alarm', 'list'])).matchAll(/memberID:(\d+)/g);
						return [...blamed].some(([, each]) => ![0n, BigInt(`0x${id}`)].includes(BigInt(each)));
					});
				},
				cause: 'etcd/data-corrupt',
				says: /fail because the data on m\d differs from the majority/,
				folds: ['etcd/data-differs', 'etcd/alarm-corrupt'],
			},
		],
	},
];
