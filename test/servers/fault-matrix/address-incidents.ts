import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { startCluster, type Cluster, type Member } from '../../support/etcd-cluster.ts';
import { freePort } from '../../support/ports.ts';
import {
	followerOf,
	idOf,
	leaderOf,
	pkiOf,
	untilPeerIsLost,
	type Happened,
	type Incident,
	type Story,
} from './scene.ts';

/** Restarts a follower in the first variant, and the leader in the second. */
const withFlags =
	(
		flagsFor: (member: Member, cluster: Cluster) => Promise<readonly string[]>,
		isCured = usesMemberList,
	): Incident['happens'] =>
	async (cluster, which): Promise<Happened> => {
		const member = await (which === 0 ? followerOf(cluster, 0) : leaderOf(cluster));
		const flags = await flagsFor(member, cluster);
		await member.stop();
		member.launch(flags);
		await Promise.all(cluster.members.map(each => each.ready()));
		return { args: ['--window', '0'], isCured: () => isCured(member, cluster) };
	};

async function usesMemberList(_member: Member, cluster: Cluster): Promise<void> {
	await cluster.etcdctl(['endpoint', 'status', '--cluster']);
}

/** Changes only the member list. Without a restart, the connections of the peers stay open. */
const withPeerUrl =
	(urlFor: (member: Member) => string, { restarts = false } = {}): Incident['happens'] =>
	async (cluster, which): Promise<Happened> => {
		const member = await followerOf(cluster, which);
		await cluster.etcdctl(['member', 'update', await idOf(cluster, member), `--peer-urls=${urlFor(member)}`]);
		if (restarts) await member.restart();
		return { isCured: async () => assert.ok((await cluster.etcdctl(['member', 'list'])).includes(member.peerUrl)) };
	};

const withHttps = ({ peerUrl }: Member) => peerUrl.replace('http:', 'https:');
const wrongPeerUrl = {
	cause: 'etcd/peer-address-changed',
	folds: ['etcd/peer-url-unusable'],
	advises: [/member update/],
};

export const addressStories: readonly Story[] = [
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version }),
		incidents: [
			{
				...wrongPeerUrl,
				incident: 'the member list has a client URL as a peer URL',
				happens: withPeerUrl(({ clientUrl }) => clientUrl),
				says: /m\d has the peer URL \S+, which is not a peer port of etcd/,
			},
			{
				incident: 'the member list has a wrong peer URL, and another voter is down',
				async happens(cluster, which) {
					const down = await followerOf(cluster, 1);
					const happened = await withPeerUrl(({ clientUrl }) => clientUrl)(cluster, which);
					await down.kill();
					await untilPeerIsLost(cluster, down);
					return happened;
				},
				cause: 'etcd/member-down',
				causesAfter: ['etcd/peer-address-changed'],
				says: /^m\d is not running.* one more failure loses quorum/,
				folds: ['etcd/member-unreachable'],
			},
			{
				...wrongPeerUrl,
				incident: 'the member list has HTTPS for a peer without certificates',
				happens: withPeerUrl(withHttps),
				says: /m\d .* peer URL https:/,
			},
			{
				...wrongPeerUrl,
				incident: 'the member list has HTTPS for a peer without certificates, which restarts',
				happens: withPeerUrl(withHttps, { restarts: true }),
				says: /m\d .* peer URL https:/,
			},
		],
	},
	{
		variants: [
			['3.7', 0],
			['3.5', 1],
		],
		start: version => startCluster({ version }),
		incidents: [
			{
				...wrongPeerUrl,
				incident: 'the member list has a peer port on which nothing listens, and the old connections are open',
				async happens(cluster, which) {
					const url = `http://127.0.0.1:${await freePort()}`;
					// etcd records its probes every 5 s.
					return { ...(await withPeerUrl(() => url)(cluster, which)), args: ['--window', '11s'] };
				},
				says: /m\d has the peer URL \S+, which the other members cannot reach/,
			},
		],
	},
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, tls: { server: { ipAddresses: ['127.0.0.1'], dnsNames: [] } } }),
		incidents: [
			{
				incident: 'a member advertises a port on which nothing listens',
				happens: withFlags(async () => [`--advertise-client-urls=https://127.0.0.1:${await freePort()}`]),
				cause: 'etcd/advertised-url-wrong',
				says: /^Clients that use the member list cannot reach (m\d) because \1 advertises \S+, where nothing is listening\..* etcd is up/,
				folds: ['etcd/advertised-url-unusable', 'etcd/endpoint-not-advertised'],
			},
			{
				incident: 'a member advertises a name that its certificate does not have',
				happens: withFlags(async ({ clientUrl }, cluster) => {
					// The file of the configuration is the reissued certificate, which the action puts in place.
					const pki = pkiOf(cluster);
					const old = await pki.issue('old', { ipAddresses: ['127.0.0.1'], dnsNames: [] });
					const reissued = await pki.issue('reissued', { ipAddresses: ['127.0.0.1'], dnsNames: ['localhost'] });
					copyFileSync(reissued.cert, pki.server.cert);
					copyFileSync(reissued.key, pki.server.key);
					const advertised = clientUrl.replace('127.0.0.1', 'localhost');
					return [`--advertise-client-urls=${advertised}`, `--cert-file=${old.cert}`, `--key-file=${old.key}`];
				}),
				cause: 'etcd/advertised-name-uncertified',
				says: /cannot reach m\d because the server certificate is not valid for the advertised address localhost\./,
				folds: ['etcd/certificate-names-mismatch'],
			},
			{
				incident: 'the JSON gateway of one member is off',
				happens: withFlags(
					async () => ['--enable-grpc-gateway=false'],
					async member => assert.notEqual((await member.get('/v3/maintenance/status'))?.status ?? 404, 404),
				),
				cause: 'etcd/gateway-closed',
				says: /^Clients that use HTTP and JSON cannot use m\d because the JSON gateway \(enable-grpc-gateway\) is off.* etcd is up/,
				folds: ['etcd/gateway-unusable'],
			},
		],
	},
];
