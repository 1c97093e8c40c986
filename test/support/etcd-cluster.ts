import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from './etcd-cluster-handle.ts';
import { etcdBinaries, type EtcdVersion } from './etcd-binaries.ts';
import { Member } from './etcd-member.ts';
import { makePki, type Pki, type PkiOptions } from './pki.ts';
import { freePort } from './ports.ts';
import { startTcpProxy } from './tcp-proxy.ts';
import { makeTempDir, removeTempDir } from './temp-dir.ts';

export { Cluster, Member };
export type { EtcdVersion, Pki, PkiOptions };

export interface ClusterOptions {
	/** Version of all members; default: 3.6. */
	version?: EtcdVersion;
	/** Version of each member, for a mixed cluster. */
	versions?: readonly EtcdVersion[];
	size?: number;
	/** Default: `m0`, `m1`, … */
	names?: readonly string[];
	/** Certificates for clients and peers; an object changes some of them. */
	tls?: boolean | PkiOptions;
	/** Whether clients need a certificate with TLS; default: true. */
	clientCertAuth?: boolean;
	/** For every member, then for single ones by index; later flags override earlier ones. */
	flags?: readonly string[];
	memberFlags?: Readonly<Record<number, readonly string[]>>;
	quotaBytes?: number;
	heartbeatMs?: number;
	electionMs?: number;
	/** Whether metrics and health have a separate address without TLS. */
	metricsUrls?: boolean;
	/** Whether the client port serves only gRPC, as on K3s, RKE2, Talos and OpenShift. */
	grpcOnly?: boolean;
	/** Delay in ms per direction for connections to a peer address, by member index. */
	peerDelayMs?: Readonly<Record<number, number>>;
	token?: string;
	/** False for a cluster that cannot become healthy. */
	waitForHealth?: boolean;
}

/** Creates another member for `addLearner`. */
export type MemberMaker = (name: string, index: number) => Promise<Member>;

function tlsFlags(pki: Pki, clientCertAuth: boolean): string[] {
	return [
		`--cert-file=${pki.server.cert}`,
		`--key-file=${pki.server.key}`,
		`--trusted-ca-file=${pki.ca.cert}`,
		...(clientCertAuth ? ['--client-cert-auth'] : []),
		`--peer-cert-file=${pki.peer.cert}`,
		`--peer-key-file=${pki.peer.key}`,
		`--peer-trusted-ca-file=${pki.ca.cert}`,
		'--peer-client-cert-auth',
	];
}

function settingFlags({ quotaBytes, heartbeatMs, electionMs, flags = [] }: ClusterOptions): string[] {
	return [
		...(quotaBytes === undefined ? [] : [`--quota-backend-bytes=${quotaBytes}`]),
		...(heartbeatMs === undefined ? [] : [`--heartbeat-interval=${heartbeatMs}`]),
		...(electionMs === undefined ? [] : [`--election-timeout=${electionMs}`]),
		...flags,
	];
}

/** Starts a real etcd cluster on loopback and waits until every member serves requests. */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
	const version = options.version ?? '3.6';
	const size = options.size ?? options.versions?.length ?? 3;
	const dir = makeTempDir('etcd');
	const pki = options.tls ? await makePki(join(dir, 'pki'), options.tls === true ? {} : options.tls) : undefined;
	const harness = pki && (await pki.issue('harness', { usages: ['clientAuth'] }));
	const tls = pki && harness && { ca: pki.ca.cert, ...harness };
	const scheme = pki ? 'https' : 'http';
	const address = async (): Promise<string> => `${scheme}://127.0.0.1:${await freePort()}`;

	const makeMember: MemberMaker = async (name, index) => {
		const binaries = await etcdBinaries(options.versions?.[index] ?? version);
		const clientUrl = await address();
		const httpUrl = options.grpcOnly ? await address() : undefined;
		const listenPeer = await address();
		const delayMs = options.peerDelayMs?.[index];
		const peerProxy =
			delayMs === undefined ? undefined : await startTcpProxy({ port: Number(new URL(listenPeer).port), delayMs });
		const peerUrl = peerProxy ? `${scheme}://127.0.0.1:${peerProxy.port}` : listenPeer;
		const metricsUrl = options.metricsUrls ? `http://127.0.0.1:${await freePort()}` : undefined;
		const dataDir = join(dir, name);
		mkdirSync(dataDir, { mode: 0o700 });
		const flags = [
			`--name=${name}`,
			`--data-dir=${dataDir}`,
			`--listen-client-urls=${clientUrl}`,
			`--advertise-client-urls=${clientUrl}`,
			`--listen-peer-urls=${listenPeer}`,
			`--initial-advertise-peer-urls=${peerUrl}`,
			`--initial-cluster-token=${options.token ?? 'quorum-test'}`,
			// Otherwise etcd rejects new members until the others have been connected for some seconds.
			'--strict-reconfig-check=false',
			...(metricsUrl ? [`--listen-metrics-urls=${metricsUrl}`] : []),
			...(httpUrl ? [`--listen-client-http-urls=${httpUrl}`] : []),
			// 3.4 has another default, which is not JSON.
			...(binaries.version.startsWith('3.4.') ? ['--logger=zap'] : []),
			...(pki ? tlsFlags(pki, options.clientCertAuth ?? true) : []),
			...settingFlags(options),
			...(options.memberFlags?.[index] ?? []),
		];
		return new Member({ name, binaries, clientUrl, httpUrl, peerUrl, metricsUrl, dataDir, flags, tls, peerProxy });
	};

	const members: Member[] = [];
	const cluster = new Cluster({ dir, members, pki, tls, makeMember, removeDir: removeTempDir });
	try {
		for (let index = 0; index < size; index++) {
			members.push(await makeMember(options.names?.[index] ?? `m${index}`, index));
		}
		const initial = members.map(member => `${member.name}=${member.peerUrl}`).join(',');
		for (const member of members) member.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=new']);
		if (options.waitForHealth ?? true) await Promise.all(members.map(member => member.ready()));
	} catch (error) {
		await cluster.close();
		throw error;
	}
	return cluster;
}

/** One member that no other will join. It waits a random part of its election timeout before it serves, so that is short. */
export function startSingle(options: ClusterOptions = {}): Promise<Cluster> {
	return startCluster({ size: 1, heartbeatMs: 20, electionMs: 100, ...options });
}
