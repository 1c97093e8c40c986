import { startCluster, type Cluster, type EtcdVersion } from '../../support/etcd-cluster.ts';
import { startLoad, Writer } from '../../support/load.ts';
import { enableAuthentication } from './faults.ts';
import { quotaBytes, type Harm, type Undo } from './harms.ts';
import { leaderOf, settle } from './scene.ts';

export interface Setup {
	readonly version?: EtcdVersion;
	readonly size?: number;
	readonly hasAuthentication?: boolean;
	/** Without TLS. */
	readonly isPlain?: boolean;
	/** No client writes. */
	readonly isIdle?: boolean;
}

/** Index of a member. m0 is the leader when the faults begin. */
export type Placed = readonly [harm: Harm, member: number];

/** Longer than an election. */
const effectMs = 4000;

/** Starts a cluster, applies the faults, and calls `look` with the arguments of a diagnosis. */
export async function withHarms<T>(
	{ version = '3.6', size = 3, hasAuthentication = false, isPlain = false, isIdle = false }: Setup,
	harms: readonly Placed[],
	look: (args: readonly string[], cluster: Cluster) => Promise<T>,
): Promise<T> {
	const peerDelayMs = Object.fromEntries(Array.from({ length: size }, (_, index) => [index, 0]));
	const cluster = await startCluster({ version, size, tls: !isPlain, quotaBytes, peerDelayMs });
	const undos: Undo[] = [];
	const apply = async (isEarly: boolean) => {
		for (const [harm, index] of harms.filter(([each]) => (each.isEarly ?? false) === isEarly)) {
			undos.push((await harm.apply(cluster, cluster.member(index))) ?? (() => undefined));
		}
	};
	try {
		await makeFirstLeader(cluster);
		await apply(true);
		if (hasAuthentication) await authenticate(cluster);
		if (!isIdle) undos.push(write(cluster));
		await apply(false);
		await settle(effectMs);
		const { tls } = cluster;
		const access = tls ? ['--cacert', tls.ca, '--cert', tls.cert, '--key', tls.key] : [];
		const args = ['--endpoints', cluster.endpoints.join(), ...access];
		return await look(hasAuthentication ? [...args, '--user', 'root:rootpw'] : args, cluster);
	} finally {
		const closed = cluster.close();
		await Promise.all(undos.map(async undo => undo()));
		await closed;
	}
}

async function makeFirstLeader(cluster: Cluster): Promise<void> {
	const leader = await leaderOf(cluster);
	if (leader !== cluster.member(0)) {
		const id = /^([0-9a-f]+), \w+, m0,/m.exec(await cluster.etcdctl(['member', 'list']))?.[1] ?? '';
		await cluster.etcdctl(['move-leader', id], { endpoint: leader.clientUrl });
	}
}

/** The writes of the test sign in with the name in their certificate. */
async function authenticate(cluster: Cluster): Promise<void> {
	await cluster.etcdctl(['user', 'add', 'harness', '--no-password']);
	await enableAuthentication(cluster);
	await cluster.etcdctl(['--user=root:rootpw', 'user', 'grant-role', 'harness', 'root']);
}

/** Through all members, as API servers do. */
function write(cluster: Cluster): Undo {
	const writers = cluster.endpoints.map(endpoint => new Writer(endpoint, cluster.tls));
	const load = startLoad(writers, 12);
	return async () => {
		await load.stop();
		writers.forEach(writer => writer.close());
	};
}
