import { renameSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { startCluster, type Cluster, type EtcdVersion, type Member } from '../../support/etcd-cluster.ts';
import { makePki } from '../../support/pki.ts';
import { freePort } from '../../support/ports.ts';
import { openWatches } from '../../support/watches.ts';
import { membersFromBeforeRestore } from './old-members.ts';
import { blackhole, startInNamespaces } from './namespaces.ts';

/** Incidents on one cluster, one after the other. Each one either ends or leads to the next one. */
export interface Story {
	/** Version of etcd, and which of the followers is affected. */
	readonly variants: readonly (readonly [version: EtcdVersion, follower: 0 | 1])[];
	start(version: EtcdVersion): Promise<Cluster>;
	readonly incidents: readonly Incident[];
}

/** What happened to users on a real cluster, and what the report must say about it first. */
export interface Incident {
	readonly incident: string;
	happens(cluster: Cluster, which: 0 | 1): Promise<Happened | void>;
	/** ID of the first cause; missing if there must be none. */
	readonly cause?: string;
	/** The first line. */
	readonly says: RegExp;
	/** Checks whose findings are folded under the first cause if there are any. */
	readonly folds: readonly string[];
}

export interface Happened {
	readonly endpoints?: readonly string[];
	/** Further arguments of the command line. */
	readonly args?: readonly string[];
	/** Makes the cluster healthy again. */
	end?(): Promise<void> | void;
}

const settle = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms));

async function membersByRole(cluster: Cluster, leads: boolean): Promise<Member[]> {
	const pages = await Promise.all(cluster.members.map(member => member.get('/metrics')));
	const metric = `\netcd_server_is_leader ${leads ? 1 : 0}\n`;
	return cluster.members.filter((_, index) => pages[index]?.body.includes(metric));
}

async function followerOf(cluster: Cluster, which: 0 | 1): Promise<Member> {
	const follower = (await membersByRole(cluster, false))[which];
	if (!follower) {
		throw new Error('The cluster has no such follower.');
	}
	return follower;
}

async function leaderOf(cluster: Cluster): Promise<Member> {
	const [leader] = await membersByRole(cluster, true);
	if (!leader) {
		throw new Error('The cluster has no leader.');
	}
	return leader;
}

async function until(what: string, isTrue: () => Promise<boolean>): Promise<void> {
	const deadline = Date.now() + 30_000;
	while (!(await isTrue())) {
		if (Date.now() > deadline) {
			throw new Error(`This did not happen within 30 s: ${what}`);
		}
		await settle(200);
	}
}

/** Waits until another member reports that it has no connection to a peer. */
function untilPeerIsLost(cluster: Cluster, lost: Member): Promise<void> {
	return until(`the peers lose ${lost.name}`, async () => {
		const others = cluster.members.filter(member => member !== lost);
		const pages = await Promise.all(others.map(member => member.get('/metrics')));
		return pages.every(page => /^etcd_network_active_peers\{.*\} 0$/m.test(page?.body ?? ''));
	});
}

/** Drops all packets from a follower to these members, and waits until it has no leader. */
async function cutOff(cluster: Cluster, follower: Member, others: readonly Member[]): Promise<void> {
	await Promise.all(others.map(other => blackhole(cluster.members.indexOf(follower), cluster.members.indexOf(other))));
	await until(`${follower.name} has no leader`, async () => {
		const page = await follower.get('/metrics');
		return page?.body.includes('\netcd_server_has_leader 0\n') === true;
	});
	await settle(2000);
}

async function startAgain(member: Member): Promise<void> {
	await member.kill();
	member.launch([]);
	await member.ready();
}

/** Starts a follower with other flags. */
const restartedWith =
	(flagsFor: (cluster: Cluster, follower: Member) => Promise<readonly string[]> | readonly string[]) =>
	async (cluster: Cluster, which: 0 | 1): Promise<Happened> => {
		const follower = await followerOf(cluster, which);
		const flags = await flagsFor(cluster, follower);
		await follower.stop();
		follower.launch(flags);
		await untilPeerIsLost(cluster, follower);
		await settle(1000);
		return { end: () => startAgain(follower) };
	};

/** Starts a follower with an empty data directory, as after the loss of its disk. */
const wipedWith =
	(flagsFor: (cluster: Cluster, follower: Member) => readonly string[]) =>
	async (cluster: Cluster, which: 0 | 1): Promise<Happened> => {
		const follower = await followerOf(cluster, which);
		await follower.stop();
		const kept = `${follower.dataDir}.kept`;
		renameSync(follower.dataDir, kept);
		follower.launch(['--initial-cluster-state=new', ...flagsFor(cluster, follower)]);
		await settle(3000);
		return {
			end: async () => {
				await follower.kill();
				rmSync(follower.dataDir, { recursive: true });
				renameSync(kept, follower.dataDir);
				await startAgain(follower);
			},
		};
	};

const initialOf = (members: readonly Member[]) =>
	`--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')}`;

function pkiOf({ pki }: Cluster): NonNullable<Cluster['pki']> {
	if (!pki) {
		throw new Error('This incident needs a cluster with TLS.');
	}
	return pki;
}

/** Ignores the error of the write that is rejected. */
async function fillUp(cluster: Cluster, options: Parameters<Cluster['fill']>[0]): Promise<void> {
	await cluster.fill(options).catch(error => {
		if (!String(error).includes('database space exceeded')) {
			throw error;
		}
	});
}

const ofOneMember: readonly Incident[] = [
	{
		incident: 'the machine is busy, and the cluster healthy',
		async happens() {
			const burners = Array.from({ length: 20 }, () =>
				run('sh', ['-c', 'timeout 12 sh -c "while :; do :; done"; true']),
			);
			await settle(500);
			return { end: async () => void (await Promise.allSettled(burners)) };
		},
		says: /^Reads( and writes)? work, 3 of 3 members are healthy, the cluster tolerates 1 failure/,
		folds: [],
	},
	{
		incident: 'the peer address of a member has changed',
		happens: restartedWith(async () => {
			const peerUrl = `https://127.0.0.1:${await freePort()}`;
			return [`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`];
		}),
		cause: 'etcd/peer-address-changed',
		says: /nothing listens at the peer URL that the member list has for m\d/,
		folds: ['etcd/peer-inactive', 'etcd/peer-failures'],
	},
	{
		incident: 'the peer port of a member does not use TLS',
		happens: restartedWith((_, { peerUrl }) => [`--listen-peer-urls=${peerUrl.replace('https', 'http')}`]),
		cause: 'etcd/peer-address-changed',
		says: /the peer port of m\d does not match its peer URL https:/,
		folds: ['etcd/peer-inactive', 'etcd/peer-failures'],
	},
	{
		incident: 'the peer certificate of a member was issued by another CA',
		happens: restartedWith(async ({ dir }) => {
			const other = await makePki(join(dir, 'other-pki'));
			return [
				`--peer-cert-file=${other.peer.cert}`,
				`--peer-key-file=${other.peer.key}`,
				`--peer-trusted-ca-file=${other.ca.cert}`,
			];
		}),
		cause: 'etcd/peer-certificate',
		says: /one more failure loses quorum because m\d has a peer certificate of another CA/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk', 'etcd/peer-inactive'],
	},
	{
		incident: 'the peer certificate of a member has expired',
		happens: restartedWith(async cluster => {
			const old = await pkiOf(cluster).issue('old-peer', { notAfter: new Date(Date.now() - 24 * 3_600_000) });
			return [`--peer-cert-file=${old.cert}`, `--peer-key-file=${old.key}`];
		}),
		cause: 'etcd/peer-certificate',
		says: /one more failure loses quorum because the peer certificate of m\d expired on 20/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk', 'etcd/peer-inactive'],
	},
	{
		incident: 'a member has started a cluster of its own',
		happens: wipedWith((_, follower) => [initialOf([follower])]),
		cause: 'etcd/own-cluster',
		says: /one more failure loses quorum because m\d (belongs to another|has started a new, empty) cluster/,
		folds: ['etcd/cluster-ids-differ', 'etcd/peer-inactive', 'etcd/peer-failures', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'a member is started with the token of another cluster',
		happens: wipedWith(({ members }) => [initialOf(members), '--initial-cluster-token=other']),
		cause: 'etcd/own-cluster',
		says: /one more failure loses quorum because m\d belongs to another cluster/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'a client never closes its watches',
		async happens(cluster, which) {
			const { clientUrl } = await followerOf(cluster, which);
			const load = { streams: 100, watchesEach: 1500, perSecond: 1000 };
			const watches = await openWatches(clientUrl, load, cluster.tls);
			return { args: ['--window', '3s'], end: () => watches.close() };
		},
		cause: 'etcd/watches-not-closed',
		says: /m\d has [\d,]+ watchers/,
		folds: ['etcd/watchers-growing', 'etcd/slow-watchers'],
	},
	{
		incident: 'the API server uses one member, which is down',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			const manifest = join(cluster.dir, 'kube-apiserver.yaml');
			await writeFile(manifest, apiServerUsing(follower.clientUrl));
			await follower.kill();
			await settle(1500);
			return { args: ['--manifests', manifest], end: () => startAgain(follower) };
		},
		cause: 'etcd/api-server-endpoints',
		says: /API server.* because it uses only m\d, which does not respond/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'a member has no file descriptors left',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			await run('prlimit', ['--pid', String(follower.pid), '--nofile=40:40']);
			const { hostname, port } = new URL(follower.clientUrl);
			const sockets = Array.from({ length: 60 }, () => connect(Number(port), hostname).on('error', () => undefined));
			await settle(1000);
			return {
				end: async () => {
					sockets.forEach(socket => socket.destroy());
					await startAgain(follower);
				},
			};
		},
		cause: 'etcd/client-port-silent',
		says: /^Reads work, but the client port of m\d does not respond, although the member runs/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'one member has a smaller space quota',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			await follower.stop();
			follower.launch(['--quota-backend-bytes=16777216']);
			await follower.ready();
			await fillUp(cluster, { bytes: 30_000_000, member: cluster.members.indexOf(follower) });
			return {
				end: async () => {
					await follower.kill();
					follower.launch([]);
					// An active alarm makes every member unhealthy.
					await cluster.etcdctl(['alarm', 'disarm'], { endpoint: (await leaderOf(cluster)).clientUrl });
					await follower.ready();
				},
			};
		},
		cause: 'etcd/space-used-up',
		says: /^Writes fail because the database of m\d has reached its space quota of 16 MiB/,
		folds: ['etcd/alarm-nospace', 'etcd/quota-near-limit', 'etcd/quotas-differ'],
	},
	{
		incident: 'a removed member is started again',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			const list = await cluster.etcdctl(['member', 'list']);
			const id = new RegExp(`^([0-9a-f]+), \\w+, ${follower.name},`, 'm').exec(list)?.[1] ?? '';
			await cluster.etcdctl(['member', 'remove', id], { endpoint: (await leaderOf(cluster)).clientUrl });
			await settle(1000);
			await follower.kill();
			follower.launch([]);
			await until('the removed member ends', async () => !follower.running);
		},
		cause: 'etcd/not-a-member',
		says: /one more failure loses quorum because the member list does not contain 127\.0\.0\.1:\d+/,
		folds: ['etcd/member-unreachable', 'etcd/even-member-count', 'etcd/quorum-at-risk'],
	},
];

export const stories: readonly Story[] = [
	{
		variants: [
			['3.6', 0],
			['3.7', 1],
		],
		start: version => startCluster({ version, tls: true, quotaBytes: 2 * 1024 ** 3 }),
		incidents: ofOneMember,
	},
	{
		variants: [
			['3.6', 0],
			['3.5', 0],
		],
		start: version => startCluster({ version, quotaBytes: 8 * 1024 ** 3 }),
		incidents: [
			{
				incident: 'all members are defragmented at once',
				async happens(cluster) {
					await cluster.fill({ bytes: 400_000_000, valueBytes: 200_000 });
					const all = cluster.endpoints.map(endpoint =>
						cluster.etcdctl(['defrag', '--command-timeout=60s'], { endpoint }),
					);
					await settle(300);
					return { end: async () => void (await Promise.allSettled(all)) };
				},
				cause: 'etcd/defragmentation',
				// On a fast disk, the defragmentation can finish before the timeout.
				says: /^Reads.* all members are being defragmented/,
				folds: ['etcd/member-unreachable', 'etcd/quorum-lost', 'etcd/defragmentation-running'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: membersFromBeforeRestore,
		incidents: [
			{
				incident: 'members from before a restore are back in the list',
				happens: async () => undefined,
				cause: 'etcd/members-left-from-restore',
				says: /the member list still contains 3 members from before a restore/,
				folds: ['etcd/member-name-ambiguous', 'etcd/even-member-count', 'etcd/peer-inactive'],
			},
			{
				incident: 'an upgrade turns members from before a restore into voters',
				async happens(cluster) {
					for (const member of cluster.members) {
						await member.changeVersion('3.7');
						// The last one does not become ready, because six voters need four votes.
						if (member !== cluster.members.at(-1)) await member.ready();
					}
					await settle(3000);
				},
				cause: 'etcd/members-left-from-restore',
				says: /^Reads and writes fail because etcd 3\.7 counts members from before a restore as voters/,
				folds: ['etcd/no-leader', 'etcd/quorum-lost', 'etcd/read-fails', 'etcd/member-unreachable'],
			},
		],
	},
	{
		variants: [
			['3.4', 0],
			['3.6', 1],
		],
		start: startInNamespaces,
		incidents: [
			{
				incident: 'two members cannot connect to each other',
				async happens(cluster, which) {
					await cutOff(cluster, await followerOf(cluster, which), [await leaderOf(cluster)]);
				},
				cause: 'etcd/peer-link-broken',
				says: /^Reads.* because rack-\d and rack-\d cannot connect to each other/,
				folds: ['etcd/no-leader', 'etcd/read-fails', 'etcd/peer-inactive'],
			},
			{
				incident: 'a member cannot connect to any other',
				async happens(cluster, which) {
					const follower = await followerOf(cluster, which);
					await cutOff(
						cluster,
						follower,
						cluster.members.filter(member => member !== follower),
					);
				},
				cause: 'etcd/peer-link-broken',
				says: /^Reads.* because rack-\d is cut off from all other members/,
				folds: ['etcd/no-leader', 'etcd/read-fails', 'etcd/peer-inactive'],
			},
		],
	},
	{
		variants: [
			['3.6', 0],
			['3.4', 0],
		],
		start: version => startCluster({ version, quotaBytes: 16 * 1024 * 1024 }),
		incidents: [
			{
				incident: 'old revisions fill the database',
				happens: cluster => fillUp(cluster, { bytes: 64 * 1024 * 1024, keys: 20 }),
				cause: 'etcd/space-used-up',
				says: /^Writes fail because the database has reached its space quota of 16 MiB \(NOSPACE\)/,
				folds: ['etcd/alarm-nospace', 'etcd/quota-near-limit'],
			},
			{
				incident: 'the alarm is left after space was freed',
				async happens(cluster) {
					await fillUp(cluster, { bytes: 64 * 1024 * 1024, keys: 20 });
					await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
					await cluster.etcdctl(['del', '', '--from-key']);
					await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
					for (const endpoint of cluster.endpoints) {
						await cluster.etcdctl(['defrag'], { endpoint });
					}
				},
				cause: 'etcd/alarm-left',
				says: /^Writes fail because the NOSPACE alarm is still active/,
				folds: ['etcd/alarm-nospace'],
			},
		],
	},
	{
		variants: [
			['3.6', 0],
			['3.4', 0],
		],
		start: version => startCluster({ version, size: 1 }),
		incidents: [
			{
				incident: 'a second member is added and not started',
				async happens(cluster) {
					await cluster.etcdctl(['member', 'add', 'm1', `--peer-urls=http://127.0.0.1:${await freePort()}`]);
					await until('the member loses quorum', async () => {
						const page = await cluster.member(0).get('/health');
						return page?.body.includes('"health":"true"') !== true;
					});
				},
				cause: 'etcd/member-never-started',
				says: /^Reads and writes fail because the new member http:\S+ has never started/,
				folds: ['etcd/quorum-lost', 'etcd/no-leader', 'etcd/read-fails', 'etcd/even-member-count'],
			},
		],
	},
	{
		variants: [
			['3.6', 0],
			['3.5', 0],
		],
		start: version => startCluster({ version }),
		incidents: [
			{
				incident: 'only the last running member is queried',
				async happens(cluster) {
					const [last, ...others] = cluster.members;
					await Promise.all(others.map(member => member.kill()));
					await until('the last member has no leader', async () => {
						const page = await last?.get('/metrics');
						return page?.body.includes('\netcd_server_has_leader 0\n') === true;
					});
					return { endpoints: cluster.endpoints.slice(0, 1) };
				},
				cause: 'etcd/member-down',
				says: /^Reads and writes fail because m\d and m\d are not running/,
				folds: ['etcd/quorum-lost', 'etcd/no-leader', 'etcd/read-fails', 'etcd/peer-inactive'],
			},
			{
				incident: 'no member runs',
				happens: async cluster => void (await Promise.all(cluster.members.map(member => member.kill()))),
				cause: 'etcd/member-down',
				says: /^Reads and writes fail because etcd is not running at any of the 3 endpoints/,
				folds: ['etcd/member-unreachable'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version }),
		incidents: [
			{
				incident: 'a voter is down, and a learner was never started',
				async happens(cluster) {
					await cluster.addLearner({ start: false });
					await cluster.member(1).stop();
					return { endpoints: cluster.endpoints.slice(0, 3) };
				},
				cause: 'etcd/member-down',
				says: /loses quorum because m1 is not running\./,
				folds: ['etcd/member-unreachable'],
			},
		],
	},
];

function apiServerUsing(etcd: string): string {
	return `apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: kube-system
  labels:
    component: kube-apiserver
    tier: control-plane
spec:
  containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.34.1
      command:
        - kube-apiserver
        - --etcd-servers=${etcd}
`;
}
