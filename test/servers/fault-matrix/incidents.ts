import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { startCluster, type Cluster, type Member } from '../../support/etcd-cluster.ts';
import { makePki } from '../../support/pki.ts';
import { freePort } from '../../support/ports.ts';
import { openWatches } from '../../support/watches.ts';
import { membersFromBeforeRestore } from './old-members.ts';
import { blackhole, removeBlackholes, startInNamespaces } from './namespaces.ts';
import { addressStories } from './address-incidents.ts';
import { clientStories } from './client-incidents.ts';
import { dataStories } from './data-incidents.ts';
import {
	fillUp,
	followerOf,
	idOf,
	initialOf,
	leaderOf,
	pkiOf,
	restartedWith,
	settle,
	startAgain,
	until,
	untilPeerIsLost,
	wipedWith,
	type Incident,
	type Story,
} from './scene.ts';
import { sizeStories } from './size-incidents.ts';
import { slowDown } from './slowness.ts';
import { spaceStories } from './space-incidents.ts';

/** Drops all packets from a follower to these members, and waits until it has no leader. */
async function cutOff(cluster: Cluster, follower: Member, others: readonly Member[]): Promise<void> {
	await Promise.all(others.map(other => blackhole(cluster.members.indexOf(follower), cluster.members.indexOf(other))));
	await until(`${follower.name} has no leader`, async () => {
		const page = await follower.get('/metrics');
		return page?.body.includes('\netcd_server_has_leader 0\n') === true;
	});
	await settle(2000);
}

const ofOneMember: readonly Incident[] = [
	{
		incident: 'the machine is busy, and the cluster healthy @alone',
		async happens() {
			const burners = Array.from({ length: 20 }, () =>
				run('sh', ['-c', 'timeout 12 sh -c "while :; do :; done"; true']),
			);
			await settle(500);
			return { end: async () => void (await Promise.allSettled(burners)) };
		},
		says: /The cluster is up: 3 of 3 members are healthy\. It tolerates 1 failure/,
		folds: [],
	},
	{
		incident: 'the peer address of a member has changed',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			const id = await idOf(cluster, follower);
			const peerUrl = `https://127.0.0.1:${await freePort()}`;
			await restartedWith(() => [`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`])(
				cluster,
				which,
			);
			return {
				end: async () => {
					await cluster.etcdctl(['member', 'update', id, `--peer-urls=${follower.peerUrl}`]);
					await startAgain(follower);
				},
			};
		},
		cause: 'etcd/peer-address-changed',
		says: /[Nn]othing is listening on the peer URL that the member list has for m\d/,
		folds: ['etcd/peer-inactive', 'etcd/peer-failures'],
	},
	{
		incident: 'the peer port of a member does not use TLS',
		happens: restartedWith((_, { peerUrl }) => [`--listen-peer-urls=${peerUrl.replace('https', 'http')}`]),
		cause: 'etcd/peer-address-changed',
		says: /[Tt]he peer port of m\d does not match its peer URL https:/,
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
		says: /^m\d has a peer certificate from another CA.* one more failure loses quorum/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk', 'etcd/peer-inactive'],
	},
	{
		incident: 'the peer certificate of a member has expired',
		happens: restartedWith(async cluster => {
			const old = await pkiOf(cluster).issue('old-peer', { notAfter: new Date(Date.now() - 24 * 3_600_000) });
			return [`--peer-cert-file=${old.cert}`, `--peer-key-file=${old.key}`];
		}),
		cause: 'etcd/peer-certificate',
		says: /^The peer certificate of m\d expired on 20.* one more failure loses quorum/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk', 'etcd/peer-inactive'],
	},
	{
		incident: 'a server certificate has expired, and another voter is down',
		async happens(cluster, which) {
			const [expired, down] = await Promise.all([followerOf(cluster, which), followerOf(cluster, which ? 0 : 1)]);
			const old = await pkiOf(cluster).issue('old-server', { notAfter: new Date(Date.now() - 24 * 3_600_000) });
			await expired.stop();
			expired.launch([`--cert-file=${old.cert}`, `--key-file=${old.key}`]);
			await expired.ready();
			await down.kill();
			await untilPeerIsLost(cluster, down);
		},
		cause: 'etcd/member-down',
		causesAfter: ['etcd/certificate-expired'],
		says: /m\d is not running.* The cluster is up/,
		folds: [],
	},
	{
		incident: 'a member has started a cluster of its own',
		happens: wipedWith((_, follower) => [initialOf([follower])]),
		cause: 'etcd/own-cluster',
		says: /^m\d (belongs to another|has started a new, empty) cluster.* one more failure loses quorum/,
		folds: ['etcd/cluster-ids-differ', 'etcd/peer-inactive', 'etcd/peer-failures', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'a member is started with the token of another cluster',
		happens: wipedWith(({ members }) => [initialOf(members), '--initial-cluster-token=other']),
		cause: 'etcd/own-cluster',
		says: /^m\d belongs to another cluster.* one more failure loses quorum/,
		folds: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	},
	{
		incident: 'a client never closes its watches',
		async happens(cluster, which) {
			const { clientUrl } = await followerOf(cluster, which);
			const load = { streams: 100, watchesEach: 1500, perSecond: 1000 };
			const watches = await openWatches(clientUrl, load, cluster.tls);
			return { args: ['--window', '3s'], byHand: () => watches.close(), end: () => watches.close() };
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
			return {
				args: ['--manifests', manifest],
				byHand: () => writeFile(manifest, apiServerUsing(cluster.endpoints.join())),
			};
		},
		cause: 'etcd/api-server-endpoints',
		says: /API server.* because it uses only m\d, which is not responding/,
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
				byHand: () => startAgain(follower),
				end: () => sockets.forEach(socket => socket.destroy()),
			};
		},
		cause: 'etcd/client-port-silent',
		says: /^The client port of m\d is not responding, although the member is running.* The cluster is up/,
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
		},
		cause: 'etcd/space-used-up',
		says: /^Writes fail because the database of m\d has reached its space quota of 16 MiB/,
		folds: ['etcd/alarm-nospace', 'etcd/quota-near-limit', 'etcd/quotas-differ'],
	},
	{
		incident: 'a removed member is started again',
		async happens(cluster, which) {
			const follower = await followerOf(cluster, which);
			const id = await idOf(cluster, follower);
			await cluster.etcdctl(['member', 'remove', id], { endpoint: (await leaderOf(cluster)).clientUrl });
			await settle(1000);
			await follower.kill();
			follower.launch([]);
			await until('the removed member ends', async () => !follower.running);
			// etcdctl exits if a flag and its variable are both set.
			return { env: { ETCDCTL_CACERT: cluster.tls?.ca } };
		},
		cause: 'etcd/not-a-member',
		says: /^The member list does not contain 127\.0\.0\.1:\d+.* one more failure loses quorum/,
		folds: ['etcd/member-unreachable', 'etcd/even-member-count', 'etcd/quorum-at-risk'],
	},
];

export const memberStories: readonly Story[] = [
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
					const end = async () => void (await Promise.allSettled(all));
					return { byHand: end, end };
				},
				cause: 'etcd/defragmentation',
				// On a fast disk, the defragmentation can finish before the timeout.
				says: /^(Reads and writes fail because all|All) members are being defragmented/,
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
				says: /[Tt]he member list still contains 3 members from before a restore/,
				folds: ['etcd/member-name-ambiguous', 'etcd/even-member-count', 'etcd/peer-inactive'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: membersFromBeforeRestore,
		incidents: [
			{
				incident: 'an upgrade turns members from before a restore into voters',
				async happens(cluster) {
					for (const member of cluster.members) {
						await member.changeVersion('3.7');
						// The last one does not become ready, because six voters need four votes.
						if (member !== cluster.members.at(-1)) await member.ready();
					}
					await settle(3000);
					return { diagnosesAgain: true };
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
					return { byHand: removeBlackholes };
				},
				cause: 'etcd/peer-link-broken',
				says: /rack-\d and rack-\d cannot connect to each other.* The cluster is up/,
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
					return { byHand: removeBlackholes };
				},
				cause: 'etcd/peer-link-broken',
				says: /rack-\d is cut off from all other members.* The cluster is up/,
				folds: ['etcd/no-leader', 'etcd/read-fails', 'etcd/peer-inactive'],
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
					await cluster.addMember({ isLearner: false, start: false });
					await until('the member loses quorum', async () => {
						const page = await cluster.member(0).get('/health');
						return page?.body.includes('"health":"true"') !== true;
					});
				},
				cause: 'etcd/member-never-started',
				says: /^Reads and writes fail because the new member http:\S+ has never joined/,
				folds: ['etcd/quorum-lost', 'etcd/no-leader', 'etcd/read-fails', 'etcd/even-member-count'],
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version }),
		incidents: [
			{
				incident: 'a member is added and started with the state new',
				async happens(cluster) {
					const { member } = await cluster.addMember({ isLearner: false, start: false });
					const initial = cluster.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
					member.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=new']);
					await until('it has a cluster ID of its own', async () => member.log().includes('cluster ID mismatch'));
				},
				cause: 'etcd/own-cluster',
				says: /[Tt]he new member http:\S+ has started a cluster of its own instead of joining/,
				advises: [/Stop etcd on .* Move the data of .*--initial-cluster-state=existing.*,NAME=.* Replace NAME/],
				folds: ['etcd/member-not-started', 'etcd/member-unreachable'],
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
				incident: 'the disk of the leader is slow',
				async happens(cluster) {
					const slow = await slowDown(cluster, cluster.members.indexOf(await leaderOf(cluster)));
					const load = cluster.startLoad(100);
					return { args: ['--window', '4s'], byHand: () => slow.end(), end: async () => void (await load.stop()) };
				},
				cause: 'etcd/slow-disk',
				says: /[Tt]he disk of the leader m\d is much slower than the others/,
				advises: [/quorum move-leader/],
				folds: ['etcd/one-slow-disk'],
			},
			{
				incident: 'a member hangs',
				async happens(cluster, which) {
					const follower = await followerOf(cluster, which);
					follower.pause();
					return { args: ['--timeout', '2s'] };
				},
				cause: 'etcd/member-down',
				says: /m\d is not responding.* The cluster is up/,
				folds: ['etcd/member-unreachable'],
			},
			{
				incident: 'a voter is down, and a learner was never started',
				async happens(cluster) {
					await cluster.addLearner({ start: false });
					await cluster.member(1).stop();
					return { endpoints: cluster.endpoints.slice(0, 3) };
				},
				cause: 'etcd/member-down',
				says: /^m1 is not running.* one more failure loses quorum/,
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

export const stories: readonly Story[] = [
	...dataStories,
	...spaceStories,
	...sizeStories,
	...clientStories,
	...addressStories,
	...memberStories,
];
