import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { encodeFields, Message } from '../../../src/base/formats/protobuf.ts';
import { Application, base64 } from '../../support/etcd-application.ts';
import { startCluster, type Cluster } from '../../support/etcd-cluster.ts';
import {
	followerOf,
	leaderOf,
	rootPassword,
	settle,
	until,
	type Happened,
	type Incident,
	type Story,
} from './scene.ts';

/** What an application does wrong. `correct` is what the action tells its developer to do. */
type Misuse = (application: Application, cluster: Cluster) => Promise<Happened & { correct?(): unknown }>;

/** The application uses a follower in the first variant, and the leader in the second. It must work in the end. */
export const using =
	(misuse: Misuse): Incident['happens'] =>
	async (cluster, which) => {
		const application = new Application((await (which === 0 ? followerOf(cluster, 0) : leaderOf(cluster))).clientUrl);
		const { correct, end, ...happened } = await misuse(application, cluster);
		return {
			args: ['--window', '1s'],
			...happened,
			byHand: async () => void (await correct?.()),
			async isCured() {
				await until('the application works', async () => application.works);
				await happened.isCured?.();
			},
			async end() {
				await application.stop();
				await end?.();
			},
		};
	};

const key = base64('/app/key');
const root = `--user=root:${rootPassword}`;

/** With the user `app`, who may only read `/app/`. The diagnosis has no password. */
const withAuth = (misuse: Misuse) =>
	using(async (application, cluster) => {
		if (!(await cluster.etcdctl(['user', 'list'])).includes('root')) {
			const setUp = [
				`user add root:${rootPassword}`,
				'user grant-role root root',
				'user add app:secret-of-app',
				'role add app',
				'user grant-role app app',
			];
			for (const command of setUp) await cluster.etcdctl(command.split(' '));
		}
		await cluster.etcdctl(['role', 'grant-permission', '--prefix=true', 'app', 'read', '/app/']);
		await cluster.etcdctl(['auth', 'enable']);
		return {
			args: ['--window', '1s', root],
			...(await misuse(application, cluster)),
			rootFlags: [root],
			end: async () => void (await cluster.etcdctl([root, 'auth', 'disable'])),
		};
	});

const rejected = { cause: 'etcd/client-rejected', folds: ['etcd/requests-rejected'] };
const overload = { cause: 'etcd/client-overload', folds: ['etcd/client-load'] };

async function compact(application: Application): Promise<void> {
	const answer = await application.call('KV/Put', { 1: 'compacted', 2: 'yes' });
	await application.call('KV/Compact', { 1: new Message(answer ?? Buffer.of()).message(1).int(3) });
}

const requests: readonly Incident[] = [
	{
		incident: 'an application writes through the JSON gateway with a user who may only read',
		happens: withAuth(async (application, cluster) => {
			await application.signIn('app', 'secret-of-app');
			application.repeat(30, () => application.post('kv/put', { key }));
			return {
				env: { CLIENT_USER: 'app', ROLE: 'writer', ACCESS: 'write', PREFIX: '/app/' },
				async isCured() {
					// The user keeps its former access, also when the new one is taken back.
					const app = '--user=app:secret-of-app';
					assert.match(await cluster.etcdctl([app, 'get', '/app/key']), /^\/app\/key/);
					await application.stop();
					await cluster.etcdctl([root, 'role', 'delete', 'writer']);
					await assert.rejects(cluster.etcdctl([app, 'put', '/app/key', 'again']), /permission denied/);
					await cluster.etcdctl([app, 'get', '/app/key']);
				},
			};
		}),
		...rejected,
		says: /^(\d+) of \1 Put requests to m\d failed with PermissionDenied in 1 s because the user of a client is denied.* etcd is up/,
		advises: [/act now/],
	},
	{
		incident: 'an application has no user, and neither has the diagnosis',
		happens: withAuth(async application => {
			application.repeat(30, () => application.call('KV/Range', { 1: '/app/key' }));
			const env: NodeJS.ProcessEnv = {};
			async function correct() {
				await application.signIn('app', 'secret-of-app');
				env['ETCDCTL_USER'] = `root:${rootPassword}`;
			}
			return { args: ['--window', '1s'], env, correct };
		}),
		...rejected,
		says: /Range requests to \S+ failed with InvalidArgument .* sends no user name/,
	},
	{
		incident: 'an application writes values above the request limit',
		happens: using(async application => {
			let value = base64('x'.repeat(1_700_000));
			application.repeat(20, () => application.post('kv/put', { key, value }));
			return { args: ['--window', '2s'], correct: () => (value = '') };
		}),
		...rejected,
		says: /Put requests to m\d failed with InvalidArgument .* too large, about [\d.]+ MiB each/,
	},
	{
		incident: 'an application renews a lease that has expired',
		happens: using(async application => {
			let lease = 77;
			application.repeat(30, async () => {
				const [answer] = await application.exchange('Lease/LeaseKeepAlive', { 1: lease }, 1);
				assert.ok(new Message(answer ?? Buffer.of()).int(3) > 0);
			});
			return { correct: () => application.call('Lease/LeaseGrant', { 1: 60, 2: ++lease }) };
		}),
		...rejected,
		says: /LeaseKeepAlive requests to m\d failed with NotFound .* a lease that has expired/,
	},
	{
		incident: 'an application gives up before etcd can respond',
		happens: using(async (application, cluster) => {
			await cluster.fill({ bytes: 8_000_000, prefix: 'sorted' });
			let timeoutMs = 3;
			// Sorting by value reads all values, and a transaction of writes goes through raft.
			const range = encodeFields({ 1: encodeFields({ 1: 'sorted/', 2: 'sorted0', 3: 1, 5: 2, 6: 4 }) });
			const put = encodeFields({ 2: encodeFields({ 1: 'sorted', 2: 'yes' }) });
			application.repeat(50, () => application.call('KV/Txn', { 2: [range, range, range, put] }, timeoutMs));
			return { args: ['--window', '2s'], correct: () => (timeoutMs = 10_000) };
		}),
		cause: 'etcd/requests-fail',
		folds: ['etcd/requests-failing'],
		says: /Txn requests to m\d failed with .* because a client times out/,
	},
	{
		incident: 'an application watches from a compacted revision again and again',
		happens: using(async application => {
			await compact(application);
			let revision = 1;
			application.repeat(20, async () => {
				const [answers] = await Promise.all([
					application.exchange('Watch/Watch', { 1: encodeFields({ 1: 'a', 3: revision }) }, 2),
					revision === 0 && settle(200).then(() => application.call('KV/Put', { 1: 'a' })),
				]);
				assert.equal(new Message(answers[1] ?? Buffer.of()).bool(4), false, 'The watch is canceled.');
			});
			return { correct: () => (revision = 0) };
		}),
		...overload,
		says: /^Watches end without events because a client restarts its watch in a loop .* compacted revision.* etcd is up/,
	},
];

const loads: readonly Incident[] = [
	{
		incident: 'an application gets a new lease for each write',
		happens: using(async application => {
			const grant = () => application.call('Lease/LeaseGrant', { 1: 3600 });
			await Promise.all(Array.from({ length: 600 }, grant));
			let work = grant;
			application.repeat(5, () => work());
			return { correct: () => (work = () => application.call('KV/Range', { 1: 'a' })) };
		}),
		...overload,
		says: /because clients hold \d+ leases with a TTL of about .* that they do not revoke, and \d+ more per second/,
	},
	{
		incident: 'an application opens a connection for each request, and closes none',
		happens: using(async (application, cluster) => {
			const { hostname, port } = new URL(cluster.member(0).clientUrl);
			const open = () => connect(Number(port), hostname).on('error', () => undefined);
			const sockets = Array.from({ length: 600 }, open);
			let leaks = true;
			application.repeat(10, async () => (leaks ? sockets.push(open()) : application.call('KV/Range', { 1: 'a' })));
			function close() {
				leaks = false;
				sockets.forEach(socket => socket.destroy());
			}
			return { correct: close, end: close };
		}),
		...overload,
		says: /^m0 is under heavy load because connections of clients pile up: etcd uses \d+ of its \d+ file descriptors.* etcd is up/,
	},
	{
		incident: 'an application stops reading its watch',
		happens: using(async (application, cluster) => {
			// grpc-js reads ahead without a limit.
			const session = connectHttp2(cluster.member(0).clientUrl).on('error', () => undefined);
			const headers = { ':method': 'POST', ':path': '/etcdserverpb.Watch/Watch', 'content-type': 'application/grpc' };
			const stream = session.request(headers).on('error', () => undefined);
			const request = encodeFields({ 1: encodeFields({ 1: 'unread' }) });
			stream.write(Buffer.of(0, 0, 0, 0, request.length, ...request));
			await once(stream, 'response');
			const write = () => application.call('KV/Put', { 1: 'unread', 2: 'x'.repeat(4000) });
			for (let round = 0; round < 16; round++) await Promise.all(Array.from({ length: 50 }, write));
			return { correct: () => stream.on('data', () => (application.works = true)), end: () => session.destroy() };
		}),
		cause: 'etcd/watcher-behind',
		folds: ['etcd/slow-watchers'],
		says: /^Watchers of m\d get their events late because a client reads them too slowly.* etcd is up/,
	},
];

/** Healthy members, and an application that cannot work or that overloads them. */
export const clientStories: readonly Story[] = [
	{
		variants: [['3.6', 0]],
		start: version => startCluster({ version, flags: ['--bcrypt-cost=4'] }),
		incidents: [...requests, ...loads],
	},
];
