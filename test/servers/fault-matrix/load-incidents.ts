import { once } from 'node:events';
import { connect } from 'node:net';
import { endChild, start } from '../../../scripts/setup/exec.mjs';
import { encodeFields } from '../../../src/base/formats/protobuf.ts';
import { startCluster, type Cluster } from '../../support/etcd-cluster.ts';
import { freePort } from '../../support/ports.ts';
import { using } from './client-incidents.ts';
import { until, type Incident, type Story } from './scene.ts';

/** Starts `etcd gateway` or `etcd grpc-proxy`, and returns a function that stops it. */
export async function startProxy(cluster: Cluster, kind: string, port: number, backends: readonly string[]) {
	const address = `127.0.0.1:${port}`;
	const flags = [`--listen-addr=${address}`, `--endpoints=${backends.join()}`];
	if (kind === 'grpc-proxy') flags.push(`--advertise-client-url=${address}`);
	const child = start(cluster.member(0).binaries.etcd, [kind, 'start', ...flags], {
		cwd: cluster.dir,
		stdio: 'ignore',
	});
	const ended = once(child, 'exit');
	await until(`the ${kind} listens`, () => {
		const socket = connect(port, '127.0.0.1');
		return once(socket, 'connect').then(
			() => Boolean(socket.destroy()),
			() => false,
		);
	});
	return async () => {
		endChild(child, 'SIGKILL');
		await ended;
	};
}

const withoutBackend =
	(kind: string): Incident['happens'] =>
	async cluster => {
		const port = await freePort();
		const endpoint = `http://127.0.0.1:${port}`;
		let stop = await startProxy(cluster, kind, port, [`127.0.0.1:${await freePort()}`]);
		return {
			endpoints: [endpoint, ...cluster.endpoints],
			async byHand() {
				await stop();
				stop = await startProxy(cluster, kind, port, cluster.endpoints);
			},
			isCured: async () => void (await cluster.etcdctl(['--command-timeout=20s', 'put', 'a', 'b'], { endpoint })),
			end: () => stop(),
		};
	};

const proxies: readonly Incident[] = [
	{
		incident: 'a gateway has the old address of a member',
		happens: withoutBackend('gateway'),
		cause: 'etcd/proxy-broken',
		says: /^Clients that use \S+ cannot reach etcd because it does not forward requests to the members, although they are up\. etcd is up[^.]*\.$/,
		folds: ['etcd/not-etcd'],
		advises: [/act now/],
	},
	{
		incident: 'a gRPC proxy has the old address of a member',
		happens: withoutBackend('grpc-proxy'),
		cause: 'etcd/proxy-broken',
		says: /^Clients that use \S+ cannot reach etcd because this gRPC proxy cannot reach the members.* etcd is up/,
		folds: ['etcd/read-fails'],
	},
];

const loads: readonly Incident[] = [
	{
		incident: 'an application lists more keys than the member can serve in time',
		happens: using(async (application, cluster) => {
			await cluster.fill({ bytes: 4_000_000, prefix: 'listed' });
			let limit = 0;
			const all = () => ({ 1: 'listed/', 2: 'listed0', 3: limit });
			application.repeat(800, () => application.call('KV/Range', all()));
			// Sorting by value reads all values. The limit of 3 ms stands in for a smaller machine.
			const sorted = encodeFields({ 1: encodeFields({ 1: 'listed/', 2: 'listed0', 3: 1, 5: 2, 6: 4 }) });
			const put = encodeFields({ 2: encodeFields({ 1: 'listed', 2: 'yes' }) });
			application.repeat(100, () =>
				limit === 0
					? application.call('KV/Txn', { 2: [sorted, sorted, sorted, put] }, 3)
					: application.call('KV/Txn', { 2: [put] }),
			);
			return { args: ['--window', '5s'], correct: () => (limit = 1) };
		}),
		cause: 'etcd/client-busy',
		says: /because clients pull [\d.]+ MiB per second in large range reads/,
		folds: ['etcd/requests-failing'],
		advises: [/read in pages with a limit/],
	},
	{
		incident: 'an application opens a stream for each watch, and closes none',
		happens: using(async application => {
			const open = () => application.open('Watch/Watch', { 1: encodeFields({ 1: 'leaked' }) });
			const streams = Array.from({ length: 1100 }, open);
			await Promise.all(streams.map(stream => once(stream, 'data')));
			let leaks = true;
			application.repeat(100, async () =>
				leaks ? streams.push(...Array.from({ length: 6 }, open)) : application.call('KV/Range', { 1: 'a' }),
			);
			function correct() {
				leaks = false;
				streams.forEach(stream => stream.cancel());
			}
			return { args: ['--window', '3s'], correct };
		}),
		cause: 'etcd/client-overload',
		says: /because clients keep \d+ watch and keep-alive streams open, and \d+ more per second/,
		folds: ['etcd/client-load'],
	},
	{
		incident: 'an application leaks leases while another one renews its session',
		happens: using(async application => {
			await application.call('Lease/LeaseGrant', { 1: 3, 2: 7 });
			application.repeat(1000, () => application.exchange('Lease/LeaseKeepAlive', { 1: 7 }, 1));
			const grant = () => application.call('Lease/LeaseGrant', { 1: 86_400 });
			await Promise.all(Array.from({ length: 600 }, grant));
			let count = 5;
			application.repeat(50, () => Promise.all(Array.from({ length: count }, grant)));
			return { args: ['--window', '3s'], correct: () => (count = 0) };
		}),
		cause: 'etcd/client-overload',
		says: /because clients hold \d+ leases with a TTL of about 24 h that they do not revoke/,
		folds: ['etcd/client-load'],
	},
	{
		incident: 'an application writes large values again and again',
		happens: using(async application => {
			let value = 'x'.repeat(500_000);
			const write = () => application.call('KV/Put', { 1: 'large', 2: value });
			application.repeat(400, () => Promise.all(Array.from({ length: 6 }, write)));
			return { args: ['--window', '3s'], correct: () => (value = 'small') };
		}),
		cause: 'etcd/client-overload',
		says: /^At this rate, the space quota is reached in .* because clients write [\d.]+ MiB per second.* etcd is up/,
		folds: ['etcd/client-load'],
		advises: [/act now/],
	},
];

/** Too slow for every run, so test/cluster tells them. */
export const loadStories: readonly Story[] = [
	{
		variants: [
			['3.6', 0],
			['3.7', 1],
		],
		start: version => startCluster({ version, quotaBytes: 512 * 2 ** 20 }),
		incidents: [...proxies, ...loads],
	},
];
