import { createServer } from 'node:net';
import { join } from 'node:path';
import { etcdVersions } from '../../../scripts/setup/etcd.mjs';
import { startCluster, type Cluster, type ClusterOptions, type EtcdVersion } from '../../support/etcd-cluster.ts';
import { reached } from '../../support/load.ts';
import { makePki } from '../../support/pki.ts';
import { freePort } from '../../support/ports.ts';
import { until } from './scene.ts';
import { slowDown } from './slowness.ts';
import { moveLeader, startSteadyCluster, untilConnected } from './steady-cluster.ts';

/** A cluster with a fault, and the arguments of its diagnosis. */
export interface Scene {
	readonly cluster: Cluster;
	/** For `--endpoints`; default: all endpoints of the cluster. */
	readonly endpoints?: readonly string[];
	/** Additional arguments of the command line. */
	readonly args?: readonly string[];
	/** Called before the cluster is closed. */
	close?(): Promise<void> | void;
}

export interface Fault {
	readonly group: 'none' | 'member' | 'data' | 'versions' | 'TLS' | 'access' | 'endpoints' | 'speed';
	readonly fault: string;
	/** Default: all versions. */
	readonly versions?: readonly EtcdVersion[];
	make(version: EtcdVersion): Promise<Scene>;
	/** Whether to start it for all versions at once, because the fault takes long to have an effect. */
	readonly early?: boolean;
	/**
	 * The IDs of all expected findings, in addition to those of every cluster of the version (`always`).
	 */
	readonly expect: readonly string[];
	readonly expectIn?: Partial<Record<EtcdVersion, readonly string[]>>;
	/** Versions in which this fault hides the findings of `always`. */
	readonly hidesIn?: readonly EtcdVersion[];
}

/** The findings of healthy clusters, which have no corruption checks and run old patch versions with bugs. */
export const always: Readonly<Record<EtcdVersion, readonly string[]>> = {
	'3.4': ['etcd/version-with-known-bug'],
	'3.5': ['etcd/version-with-known-bug', 'etcd/upgrade-needs-newer-patch'],
	'3.6': ['etcd/corruption-check-off', 'etcd/version-with-known-bug'],
	'3.7': ['etcd/corruption-check-off', 'etcd/version-with-known-bug'],
};

const healthy =
	(options: ClusterOptions = {}) =>
	async (version: EtcdVersion): Promise<Scene> => ({
		cluster: await startSteadyCluster({ version, ...options }),
	});

/** Starts a cluster and then causes a fault. `startCluster` is for one that needs an election, or hides all members. */
const after =
	(
		harm: (cluster: Cluster) => Promise<Partial<Scene> | void>,
		options: ClusterOptions = {},
		start = startSteadyCluster,
	) =>
	async (version: EtcdVersion): Promise<Scene> => {
		const cluster = await start({ version, ...options });
		try {
			return { cluster, ...(await harm(cluster)) };
		} catch (error) {
			await cluster.close();
			throw error;
		}
	};

const settle = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms));

const withClientCertificate = (cluster: Cluster): readonly string[] => {
	const { pki } = cluster;
	if (!pki) {
		throw new Error('This fault needs a cluster with TLS.');
	}
	return ['--cacert', pki.ca.cert, '--cert', pki.client.cert, '--key', pki.client.key];
};

/** Changes a value on the disk of one member, and waits until etcd's corruption check raises an alarm. */
async function detectedCorruption(cluster: Cluster): Promise<void> {
	const value = Buffer.alloc(1000, 'sound');
	await cluster.etcdctl(['put', 'altered', value.toString()]);
	await cluster.member(1).ready();
	await cluster.corruptMember(1, value, Buffer.alloc(1000, 'harm!'), { wait: false });
	const deadline = Date.now() + 30_000;
	while (!(await cluster.etcdctl(['alarm', 'list'])).includes('CORRUPT')) {
		if (Date.now() > deadline) {
			throw new Error('etcd did not detect the changed data.');
		}
		await settle(200);
	}
}

/**
 * Waits until no member uses more than `maxBytes`, because members compact in the background. Writes in the meantime, because
 * freed space only counts after the next commit.
 */
async function compacted(cluster: Cluster, maxBytes: number): Promise<void> {
	const deadline = Date.now() + 40_000;
	for (;;) {
		await cluster.etcdctl(['put', 'compacted', 'not yet']);
		const endpoint = cluster.endpoints.join(',');
		const status = await cluster.etcdctl(['endpoint', 'status'], { endpoint, json: true });
		const inUse = [...status.matchAll(/"dbSizeInUse":(\d+)/g)].map(([, bytes]) => Number(bytes));
		if (inUse.length === cluster.members.length && inUse.every(bytes => bytes <= maxBytes)) return;
		if (Date.now() > deadline) throw new Error(`After compaction ${inUse.join(', ')} bytes are in use.`);
		await settle(300);
	}
}

const smallQuota = 16 * 1024 * 1024;

/** Waits until each member is above 80 % of the small quota. A database grows only when etcd commits a batch of writes. */
function nearQuota(cluster: Cluster): Promise<void> {
	return until('the commit of the writes', async () => {
		const status = await cluster.etcdctl(['endpoint', 'status'], { endpoint: cluster.endpoints.join(), json: true });
		const large = [...status.matchAll(/"dbSize":(\d+)/g)].filter(([, bytes]) => Number(bytes) > 0.8 * smallQuota);
		return large.length === cluster.members.length;
	});
}

function unlessFull(error: unknown): void {
	if (!String(error).includes('database space exceeded')) throw error;
}

/** Enables authentication with a root user and a user without permissions. */
export async function enableAuthentication(cluster: Cluster): Promise<void> {
	for (const args of [
		['user', 'add', 'root:rootpw'],
		['role', 'add', 'root'],
		['user', 'grant-role', 'root', 'root'],
		['user', 'add', 'guest:guestpw'],
		['role', 'add', 'nothing'],
		['user', 'grant-role', 'guest', 'nothing'],
		['auth', 'enable'],
	]) {
		await cluster.etcdctl(args);
	}
}

export const faults: readonly Fault[] = [
	{ group: 'none', fault: 'idle', make: healthy(), expect: [] },
	{
		group: 'none',
		fault: 'under 1,500 puts/s during the diagnosis @integration @alone',
		make: after(async cluster => {
			const load = cluster.startLoad(1500);
			await reached(load, 1200);
			const [puts, since] = [load.puts, performance.now()];
			return {
				args: ['--window', '4s'],
				close: async () => {
					const putsPerSecond = (load.puts - puts) / ((performance.now() - since) / 1000);
					const { failed } = await load.stop();
					if (putsPerSecond < 1000 || failed > 0) {
						throw new Error(
							`The load was ${Math.round(putsPerSecond)} puts/s with ${failed} failures, which is not enough for this test.`,
						);
					}
				},
			};
		}),
		// This finding is only information.
		expect: ['etcd/revision-churn'],
	},
	...([0, 1, 2] as const).map((index): Fault => ({
		group: 'member',
		fault: `endpoint ${index + 1} of 3 killed`,
		make: after(async cluster => {
			if (index === 0) await moveLeader(cluster, 1);
			await cluster.member(index).kill();
		}),
		expect: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	})),
	{
		group: 'member',
		fault: 'hung (SIGSTOP)',
		make: after(async cluster => {
			cluster.member(1).pause();
			return { args: ['--timeout', '2s'], close: () => cluster.member(1).resume() };
		}),
		expect: ['etcd/member-unreachable', 'etcd/quorum-at-risk'],
	},
	{
		group: 'member',
		fault: 'two of three killed',
		// With the default election timeout, the survivor soon misses its leader.
		make: after(
			async cluster => {
				await Promise.all([cluster.member(0).kill(), cluster.member(1).kill()]);
				await until('the survivor has no leader', async () =>
					/^etcd_server_has_leader 0$/m.test((await cluster.member(2).get('/metrics'))?.body ?? ''),
				);
				return { args: ['--timeout', '2s'] };
			},
			{},
			startCluster,
		),
		expect: ['etcd/member-unreachable', 'etcd/quorum-lost', 'etcd/no-leader', 'etcd/read-fails'],
	},
	{
		group: 'member',
		fault: 'added as learner and not started',
		make: after(async cluster => {
			await cluster.addLearner({ start: false });
			return { endpoints: cluster.endpoints.slice(0, 3) };
		}),
		expect: ['etcd/member-not-started'],
	},
	{
		group: 'member',
		fault: 'running learner',
		make: after(async cluster => {
			await cluster.addLearner();
		}),
		expect: ['etcd/learner-not-promoted'],
	},
	{
		group: 'member',
		fault: 'two members with the same name',
		// In all versions, a member publishes its new name at the next start.
		versions: ['3.6'],
		make: after(async cluster => {
			const member = cluster.member(1);
			await member.stop();
			member.launch(['--name=m0']);
			await untilConnected(cluster);
		}),
		expect: ['etcd/member-name-ambiguous'],
	},
	{
		group: 'member',
		fault: 'two-member cluster',
		make: healthy({ size: 2 }),
		expect: ['etcd/even-member-count'],
	},
	{ group: 'member', fault: 'single-member cluster', make: healthy({ size: 1 }), expect: ['etcd/single-member'] },
	{
		group: 'data',
		fault: 'NOSPACE',
		make: after(
			async cluster => {
				await cluster.fill({ bytes: smallQuota }).catch(unlessFull);
				await nearQuota(cluster);
				// etcd raises the alarm for a write after the commit that has exceeded the quota.
				await until('the alarm', async () => {
					await cluster.fill({ bytes: 1 }).catch(unlessFull);
					return (await cluster.etcdctl(['alarm', 'list'])).includes('NOSPACE');
				});
			},
			{ quotaBytes: smallQuota },
		),
		expect: ['etcd/alarm-nospace', 'etcd/quota-near-limit'],
	},
	{
		group: 'data',
		fault: 'above 80 % of a small quota',
		make: after(
			async cluster => {
				await cluster.fill({ bytes: 13.5 * 1024 * 1024 });
				await nearQuota(cluster);
			},
			{ quotaBytes: smallQuota },
		),
		expect: ['etcd/quota-near-limit'],
	},
	{
		group: 'data',
		fault: 'fragmented',
		make: after(async cluster => {
			await cluster.fill({ bytes: 280 * 1024 * 1024, prefix: 'gone', valueBytes: 512 * 1024 });
			await cluster.fill({ bytes: 110 * 1024 * 1024, prefix: 'kept', valueBytes: 512 * 1024 });
			await cluster.etcdctl(['del', '--prefix', 'gone/']);
			await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
			await compacted(cluster, 150 * 1024 * 1024);
			// Ignores the latency of the writes before the diagnosis.
			return { args: ['--window', '1s'] };
		}),
		expect: ['etcd/database-fragmented'],
	},
	{
		group: 'data',
		fault: 'changed data of a stopped member',
		make: after(async cluster => {
			const value = Buffer.alloc(1000, 'sound');
			await cluster.etcdctl(['put', 'altered', value.toString()]);
			await cluster.member(1).ready();
			await cluster.corruptMember(1, value, Buffer.alloc(1000, 'harm!'));
			await untilConnected(cluster);
		}),
		expect: ['etcd/data-differs'],
	},
	{
		group: 'data',
		fault: 'changed data that etcd has detected',
		make: version =>
			after(detectedCorruption, {
				// etcd 3.6 removed the prefix of the flag.
				flags: [`--${['3.4', '3.5'].includes(version) ? 'experimental-' : ''}corrupt-check-time=1s`],
			})(version),
		expect: ['etcd/data-differs', 'etcd/alarm-corrupt'],
	},
	...(
		[
			['3.4', '3.5'],
			['3.5', '3.6'],
			['3.6', '3.7'],
		] as const
	).map(([old, young]): Fault => ({
		group: 'versions',
		fault: `${old} and ${young} mixed @integration`,
		versions: [young],
		make: async () => {
			const cluster = await startSteadyCluster({ versions: [old, old, young] });
			// The members reconnect when the cluster version is set.
			await cluster.decided(old);
			return { cluster };
		},
		expect: ['etcd/version-skew'],
		expectIn: {
			'3.6': ['etcd/version-with-known-bug', 'etcd/upgrade-needs-newer-patch'],
			'3.7': ['etcd/version-with-known-bug'],
		},
	})),
	{
		group: 'TLS',
		fault: 'healthy, with client certificates',
		make: after(async cluster => ({ args: withClientCertificate(cluster) }), { tls: true }),
		expect: [],
	},
	{
		group: 'TLS',
		fault: 'wrong CA',
		make: after(
			async cluster => {
				const other = await makePki(join(cluster.dir, 'other-pki'));
				return { args: ['--cacert', other.ca.cert, ...withClientCertificate(cluster).slice(2)] };
			},
			{ tls: true },
			startCluster,
		),
		expect: ['etcd/tls-refused'],
		hidesIn: etcdVersions,
	},
	{
		group: 'TLS',
		fault: 'expired client certificate',
		make: after(
			async cluster => ({ args: withClientCertificate(cluster) }),
			{
				tls: { client: { notAfter: new Date(Date.now() - 24 * 3_600_000) } },
			},
			startCluster,
		),
		expect: ['etcd/tls-refused', 'etcd/certificate-expires'],
		hidesIn: etcdVersions,
	},
	{
		group: 'TLS',
		fault: 'server certificate without the server name',
		make: after(
			async cluster => ({ args: withClientCertificate(cluster) }),
			{
				tls: { server: { dnsNames: ['etcd.example'], ipAddresses: ['127.0.0.9'] } },
			},
			startCluster,
		),
		expect: ['etcd/tls-refused', 'etcd/certificate-names-mismatch'],
		hidesIn: etcdVersions,
	},
	{
		group: 'access',
		fault: 'authentication on, no credentials',
		make: after(enableAuthentication),
		expect: ['etcd/authentication-required'],
		// Since etcd 3.6, the status and the version in it require a user.
		hidesIn: ['3.6', '3.7'],
	},
	{
		group: 'access',
		fault: 'authentication on, with credentials',
		make: after(async cluster => {
			await enableAuthentication(cluster);
			return { args: ['--user', 'root:rootpw'] };
		}),
		expect: [],
	},
	{
		group: 'access',
		fault: 'authentication on, missing permissions',
		make: after(async cluster => {
			await enableAuthentication(cluster);
			return { args: ['--user', 'guest:guestpw'] };
		}),
		expect: ['etcd/permission-denied'],
	},
	{
		group: 'endpoints',
		fault: 'one endpoint of another cluster',
		make: async version => {
			const cluster = await startSteadyCluster({ version });
			const other = await startSteadyCluster({ version, size: 1, token: 'other' });
			return {
				cluster,
				endpoints: [...cluster.endpoints.slice(0, 2), ...other.endpoints, ...cluster.endpoints.slice(2)],
				close: () => other.close(),
			};
		},
		expect: ['etcd/cluster-ids-differ'],
	},
	{
		group: 'endpoints',
		fault: 'a port that is not etcd',
		make: after(async cluster => {
			const port = await freePort();
			const server = createServer(socket => {
				socket.on('error', () => socket.destroy());
				socket.resume().end('SSH-2.0-none\r\n');
			}).listen(port, '127.0.0.1');
			return {
				endpoints: [...cluster.endpoints, `http://127.0.0.1:${port}`],
				close: () => new Promise(resolve => server.close(() => resolve())),
			};
		}),
		expect: ['etcd/not-etcd'],
	},
	{
		group: 'speed',
		fault: 'slow disk @integration',
		make: after(async cluster => {
			const slow = await slowDown(cluster, 1);
			const load = cluster.startLoad(100);
			return {
				args: ['--window', '5s'],
				close: async () => {
					await load.stop();
					await slow.end();
				},
			};
		}),
		expect: ['etcd/slow-wal-fsync', 'etcd/slow-backend-commit', 'etcd/one-slow-disk'],
	},
	{
		group: 'speed',
		fault: 'slow peer @integration',
		// etcd measures the round-trip time some seconds after the start and then every 30 s. The check needs four samples.
		early: true,
		make: after(() => settle(38_000), { peerDelayMs: { 2: 250 } }),
		expect: ['etcd/slow-peer-round-trip'],
	},
];
