import { startCluster, type Cluster, type Member } from '../../support/etcd-cluster.ts';
import { foreverMs, slowDisk, slowPeer, starved, type Harm } from './harms.ts';
import { followerOf, leaderOf, settle, type Happened, type Incident, type Story } from './scene.ts';

type Choice = (cluster: Cluster, which: 0 | 1) => Promise<readonly Member[]>;

const all: Choice = async ({ members }) => members;
const leader: Choice = async cluster => [await leaderOf(cluster)];
const follower: Choice = async (cluster, which) => [await followerOf(cluster, which)];

/** The person who follows the action finds the reason and removes it. No member is restarted. */
function harmed(harm: Harm, choose: Choice): Incident['happens'] {
	return async (cluster, which): Promise<Happened> => {
		const undos = await Promise.all((await choose(cluster, which)).map(member => harm.apply(cluster, member)));
		const load = cluster.startLoad(10);
		await settle(4000);
		const end = async () => {
			await Promise.all(undos.map(async undo => undo?.()));
			await load.stop();
		};
		return { args: ['--window', '8s'], byHand: end, end };
	};
}

const start: Story['start'] = version => startCluster({ version, peerDelayMs: { 0: 0, 1: 0, 2: 0 } });

const ofThree: readonly Incident[] = [
	{
		incident: 'a follower pauses for 3 s at a time',
		happens: harmed(starved(3000, 100), follower),
		cause: 'etcd/member-pauses',
		says: /[Tt]he etcd process on m\d is short of CPU or is paused/,
		advises: [/vmstat 1 3/],
		folds: ['etcd/process-pauses', 'etcd/member-unreachable'],
	},
	{
		incident: 'the disk of a follower hangs',
		happens: harmed(slowDisk(foreverMs), follower),
		cause: 'etcd/slow-disk',
		says: /[Tt]he disk of m\d has not completed a write in 8 s/,
		advises: [/dmesg/],
		folds: ['etcd/slow-wal-fsync', 'etcd/read-fails'],
	},
	{
		incident: 'the network of a follower is slow',
		happens: harmed(slowPeer(2000), follower),
		cause: 'etcd/slow-network',
		says: /[Tt]he network between m\d and m\d is so slow/,
		advises: [/ss --tcp/],
		folds: ['etcd/slow-read', 'etcd/read-fails'],
	},
	{
		incident: 'the network is too slow for an election',
		happens: harmed(slowPeer(2000), all),
		cause: 'etcd/elections-too-slow',
		says: /^Reads and writes fail because the network between m0, m1 and m2 is too slow for an election/,
		folds: ['etcd/no-leader', 'etcd/quorum-lost', 'etcd/read-fails'],
	},
];

/** Each has a cluster of its own, because etcd keeps counting the elections and round trips of an incident. */
export const stallStories: readonly Story[] = [
	...ofThree.map((incident): Story => ({ variants: [['3.6', 0]], start, incidents: [incident] })),
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, electionMs: 5000 }),
		incidents: [
			{
				incident: 'the leader pauses too briefly for an election',
				happens: harmed(starved(750, 150), leader),
				cause: 'etcd/member-pauses',
				says: /[Tt]he etcd process on m\d is short of CPU or is paused/,
				folds: ['etcd/process-pauses', 'etcd/heartbeats-late'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, size: 1 }),
		incidents: [
			{
				incident: 'the only member pauses for 1.5 s at a time',
				happens: harmed(starved(1500, 500), all),
				cause: 'etcd/member-pauses',
				says: /[Tt]he etcd process on m0 is short of CPU or is paused/,
				folds: ['etcd/process-pauses'],
			},
		],
	},
];
