import { randomBytes } from 'node:crypto';
import type { CanaryFailure } from '../drill.ts';
import type { Cluster } from './cluster.ts';

const kept = Array.from({ length: 60 }, (_, index) => [`/shop/orders/${index}`, `order-${index}`.repeat(20)]);

export async function writeKeptData(cluster: Cluster): Promise<void> {
	await cluster.etcdctl('txn', { input: `\n${kept.map(([key, value]) => `put ${key} ${value}\n`).join('')}\n\n` });
}

/** What the shop needs of each member, tried with etcdctl. A member that fails costs redundancy, even if the others work. */
export async function runCanaries(cluster: Cluster): Promise<CanaryFailure[]> {
	const { hosts, endpoints } = cluster;
	// Larger than a packet.
	const value = randomBytes(2000).toString('hex');
	const ask = (args: string, endpoint: string) =>
		cluster.etcdctl(args, { endpoint, user: 'shop' }).catch((): undefined => undefined);
	const writes = await Promise.all(endpoints.map((url, index) => ask(`put /shop/canaries/${index} ${value}`, url)));
	const written = writes.flatMap((result, index) => (result ? [[`/shop/canaries/${index}`, value]] : []));
	const reads = await Promise.all(endpoints.map(url => ask('get --prefix /shop/', url)));
	const failures = hosts.flatMap(({ name }, index) => {
		const read = reads[index];
		const has = (pairs: string[][]) => pairs.every(pair => read?.includes(`${pair.join('\n')}\n`));
		const passed = { write: writes[index], read: read && has(written), 'kept data': !read || has(kept) };
		return Object.entries(passed).flatMap(([canary, isPassed]) => (isPassed ? [] : [{ canary, host: name }]));
	});
	return failures.length > 0 ? failures : checkMembers(cluster);
}

/** A client that follows the member list must reach every voter. */
async function checkMembers(cluster: Cluster): Promise<CanaryFailure[]> {
	const { hosts, endpoints } = cluster;
	const listed = await cluster.etcdctl('member list -w json', { endpoint: endpoints[0] }).catch(() => '{}');
	const { members = [] } = JSON.parse(listed);
	const voters = members.filter(member => !member.isLearner);
	const responds = async (url: string) =>
		endpoints.includes(url) || (await cluster.etcdctl('endpoint status', { endpoint: url }).catch(() => '')) !== '';
	const reached = await Promise.all(
		voters.map(({ clientURLs = [] }) => clientURLs.length > 0 && responds(clientURLs[0])),
	);
	const urls = new Set(voters.flatMap(({ clientURLs = [] }) => clientURLs));
	const isWhole = voters.length === hosts.length && urls.size === hosts.length && reached.every(Boolean);
	return isWhole ? [] : [{ canary: 'member list', stage: 1 }];
}
