import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster, type Cluster, type ClusterOptions, type Member } from './etcd-cluster.ts';
import { until } from './operations.ts';
import { putKeys } from './plain-keys.ts';
import { freePort } from './ports.ts';

/** A real cluster whose members do not have the same data. */
export interface Diverged {
	readonly cluster: Cluster;
	/** Every key whose write was acknowledged. */
	readonly acknowledged: readonly string[];
	/** The member that is not like the others. */
	readonly odd: string;
	/** A member that has the twenty orders. */
	readonly intact: string;
}

export const orders = Array.from({ length: 20 }, (_, index) => `/orders/${String(index).padStart(2, '0')}`);

async function statusOf(cluster: Cluster, { clientUrl }: Member) {
	const text = await cluster.etcdctl(['endpoint', 'status'], { endpoint: clientUrl, json: true });
	const field = (name: string) => new RegExp(`"${name}":(\\d+)`).exec(text)?.[1];
	return { id: field('member_id'), leader: field('leader'), revision: Number(field('revision')) };
}

export async function makeLeader(cluster: Cluster, member: Member): Promise<void> {
	await until(async () => {
		const { id, leader } = await statusOf(cluster, member);
		const running = cluster.members.filter(each => each.running).map(each => each.clientUrl);
		if (id !== leader) {
			await Promise.allSettled([
				cluster.etcdctl(['move-leader', BigInt(id).toString(16)], { endpoint: running.join() }),
			]);
		}
		return id === leader;
	}, `${member.name} to lead`);
}

/** The log is short, as in any older cluster, so a new member gets a copy of the leader's database. */
async function withOrders(options: ClusterOptions = {}): Promise<Cluster> {
	const cluster = await startCluster({ flags: ['--snapshot-count=10', '--snapshot-catchup-entries=5'], ...options });
	await putKeys(cluster.member(0), orders);
	return cluster;
}

/** Changes the names of the keys in the database of m0. Its pages and its position in the log stay valid. */
function damage(cluster: Cluster, wait = true): Promise<void> {
	return cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'), { wait });
}

async function damaged(leader: number): Promise<Diverged> {
	const cluster = await withOrders();
	await damage(cluster);
	await makeLeader(cluster, cluster.member(leader));
	return { cluster, acknowledged: orders, odd: 'm0', intact: 'm1' };
}

/** Listens for peers where the others do not look, so that they do not learn what it has become. */
async function startAlone(member: Member, flags: readonly string[]): Promise<void> {
	const elsewhere = `--listen-peer-urls=http://127.0.0.1:${await freePort()}`;
	member.launch([`--initial-cluster=${member.name}=${member.peerUrl}`, elsewhere, ...flags]);
	await member.ready();
}

export function moveDataAside({ dataDir }: Member): void {
	renameSync(join(dataDir, 'member'), join(dataDir, `member-${Date.now()}`));
}

/** The database of before the orders, with the position in the log of after them, as a lost write to the disk leaves it. */
async function withOldData(): Promise<Diverged> {
	const cluster = await startCluster();
	const member = cluster.member(0);
	const file = join(member.dataDir, 'member', 'snap', 'db');
	const name = Buffer.from('consistent_index');
	const places = (bytes: Buffer): number[] => {
		const found = [];
		for (let at = bytes.indexOf(name); at >= 0; at = bytes.indexOf(name, at + 1)) found.push(at + name.length);
		return found;
	};
	await putKeys(member, ['/early']);
	await member.stop();
	const old = readFileSync(file);
	member.launch();
	await member.ready();
	await putKeys(member, orders);
	await member.stop();
	const latest = readFileSync(file);
	const index = Math.max(
		...places(latest)
			.map(at => Number(latest.readBigUInt64BE(at)))
			.filter(each => each < 1000),
	);
	places(old).forEach(at => old.writeBigUInt64BE(BigInt(index), at));
	writeFileSync(file, old);
	member.launch();
	await member.ready();
	await makeLeader(cluster, cluster.member(1));
	return { cluster, acknowledged: ['/early', ...orders], odd: 'm0', intact: 'm1' };
}

export const divergedClusters: Readonly<Record<string, () => Promise<Diverged>>> = {
	'a damaged follower': () => damaged(1),
	'a damaged leader': () => damaged(0),
	'a damaged leader, while the third member is down': async () => {
		const diverged = await damaged(0);
		await diverged.cluster.member(2).stop();
		return diverged;
	},
	'a damaged leader that has raised the alarm for the intact members': async () => {
		const cluster = await withOrders({ memberFlags: { 0: ['--corrupt-check-time=1s'] } });
		await makeLeader(cluster, cluster.member(1));
		await damage(cluster);
		await makeLeader(cluster, cluster.member(0));
		await until(async () => (await cluster.etcdctl(['alarm', 'list'])).includes('CORRUPT'), 'the alarm');
		return { cluster, acknowledged: orders, odd: 'm0', intact: 'm1' };
	},
	'a member with old data': withOldData,
	'an empty first member, while the third is down': async () => {
		// As kubeadm builds it, so the empty member has the IDs of the cluster again.
		const cluster = await startCluster({ size: 1 });
		await cluster.addMember({});
		await cluster.addMember({});
		await putKeys(cluster.member(1), orders);
		await cluster.member(2).stop();
		await cluster.member(0).stop();
		moveDataAside(cluster.member(0));
		await startAlone(cluster.member(0), []);
		return { cluster, acknowledged: orders, odd: 'm0', intact: 'm1' };
	},
	'a forced member, after the others have stopped': async () => {
		const cluster = await startCluster();
		await cluster.member(0).stop();
		await cluster.member(1).ready();
		await putKeys(cluster.member(1), orders);
		await Promise.all([cluster.member(1).kill(), cluster.member(2).kill()]);
		cluster.member(0).launch(['--force-new-cluster']);
		await cluster.member(0).ready();
		return { cluster, acknowledged: orders, odd: 'm0', intact: 'm1' };
	},
	'a split cluster with writes on both sides': async () => {
		const cluster = await startCluster();
		await cluster.member(0).stop();
		await startAlone(cluster.member(0), ['--force-new-cluster']);
		await cluster.member(1).ready();
		await putKeys(cluster.member(1), orders);
		await putKeys(cluster.member(0), ['/split/a', '/split/b']);
		return { cluster, acknowledged: [...orders, '/split/a', '/split/b'], odd: 'm0', intact: 'm1' };
	},
};
