import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { run } from '../../scripts/setup/exec.mjs';
import { findRoots, listRoots, searchRoots } from '../../src/keys/key-roots.ts';
import { readSizes } from '../../src/keys/key-sizes.ts';
import { LiveKeys, type LiveChange } from '../../src/keys/live-keys.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, startSingle, type Cluster } from '../support/etcd-cluster.ts';
import { until } from '../support/odd-api-server.ts';
import { freePort } from '../support/ports.ts';
import { versionTag } from '../support/tags.ts';

describe('The keys of a running cluster', function () {
	this.timeout(120_000);
	let cluster: Cluster | undefined;
	let keys: LiveKeys | undefined;
	/** For the tests that only read. */
	let empty: Cluster;

	before(async () => {
		empty = await startSingle();
	});
	after(() => empty?.close());

	afterEach(async () => {
		keys?.close();
		await cluster?.close();
	});

	for (const version of etcdVersions) {
		it(`include the holder of a lock and those who wait, with etcd ${version}${versionTag(version, '@integration')}`, async () => {
			cluster = await startSingle({ version });
			const leases: string[] = [];
			while (leases.length < 3) {
				const id = (await cluster.etcdctl(['lease', 'grant', '600'])).split(' ')[1]?.replace(/^0+/, '') ?? '';
				leases.unshift(id);
			}
			// The order of the keys is the reverse of that in which they were created.
			for (const id of leases) await cluster.etcdctl(['put', `/job/${id}`, 'x', `--lease=${id}`]);
			await cluster.etcdctl(['put', '/job/abc', 'no part of the lock']);
			keys = await LiveKeys.open({ name: '', endpoints: cluster.endpoints }, {}, 20_000);
			assert.deepEqual((await keys.leases()).locks, [{ name: '/job', leases }]);
		});

		it(`are listed and watched with etcd ${version} over TLS, without missing a change while the member restarts${versionTag(version, '@release')}`, async () => {
			cluster = await startSingle({ version, tls: true });
			const put = (key: string, value: string) => cluster?.etcdctl(['put', key, value]);
			await put('/app/config', 'v1');
			await put('/app/deep/a', 'a');
			await put('/app/deep/b', 'b');
			const client = await cluster.pki?.issue('reader', { usages: ['clientAuth'] });
			assert.ok(client && cluster.pki);
			const files = { caFile: cluster.pki.ca.cert, certFile: client.cert, keyFile: client.key };
			keys = await LiveKeys.open({ name: '', endpoints: cluster.endpoints, ...files }, {}, 20_000);
			assert.deepEqual(await keys.page('/app/'), {
				rows: [
					{ kind: 'key', name: '/app/config' },
					{ kind: 'folder', name: '/app/deep/', keys: 2 },
				],
				revisions: new Map([['/app/config', 2]]),
				next: undefined,
			});
			assert.deepEqual(await readSizes(keys, await keys.page('/app/')), new Map([['/app/config', 2]]));
			assert.deepEqual(await keys.search('/app/de', 1), { names: ['/app/deep/a'], count: 2 });
			const changes: LiveChange[] = [];
			const host = { onChange: (each: LiveChange) => changes.push(each), onState: () => undefined, onEnd: assert.fail };
			await keys.watch('/app/', true, host, new AbortController().signal);
			await put('/app/config', 'v2');
			await cluster.members[0]?.restart();
			await put('/app/config', 'v3');
			await cluster.etcdctl(['del', '/app/deep/a']);
			await until('the changes after the restart', () => changes.length >= 3, 60_000);
			assert.deepEqual(
				changes.map(({ what, changes: [change] }) => [what, change?.before, change?.after]),
				[
					['changed', 'v1', 'v2'],
					['changed', 'v2', 'v3'],
					['deleted', 'a', undefined],
				],
			);
		});
	}

	it('are read and watched with a password, also after a restart made the token invalid', async () => {
		// A member restores the tokens that were issued after its last snapshot.
		cluster = await startSingle({ flags: ['--snapshot-count=1'] });
		await cluster.etcdctl(['user', 'add', 'root:not-real']);
		await cluster.etcdctl(['auth', 'enable']);
		const connection = { name: '', endpoints: cluster.endpoints, user: 'root' };
		keys = await LiveKeys.open(connection, { password: 'wrong' }, 20_000);
		await assert.rejects(keys.count('/'), /invalid user ID or password/);
		keys.close();
		keys = await LiveKeys.open(connection, { password: 'not-real' }, 20_000);
		const seen: string[] = [];
		const host = {
			onChange: ({ what }: LiveChange) => seen.push(what),
			onState: () => undefined,
			onEnd: (reason: string) => seen.push(reason),
		};
		await keys.watch('/a', false, host, new AbortController().signal);
		await cluster.etcdctl(['--user=root:not-real', 'put', 'other', '1']);
		await cluster.member(0).restart();
		await cluster.etcdctl(['--user=root:not-real', 'put', '/a', '1']);
		await until('the change after the restart', () => seen.length > 0, 60_000);
		assert.deepEqual(seen, ['created']);
		assert.equal(await keys.count('/'), 1);
	});

	it('are watched over one connection for longer than the time limit', async () => {
		const timeoutMs = 3000;
		keys = await LiveKeys.open({ name: '', endpoints: empty.endpoints }, {}, timeoutMs);
		const states: unknown[] = [];
		const host = { onChange: () => undefined, onState: (state: unknown) => states.push(state), onEnd: assert.fail };
		await keys.watch('/a', false, host, new AbortController().signal);
		await sleep(timeoutMs + 500);
		assert.deepEqual(states, []);
	});

	it('are watched without a gap or repetition if the connection is lost again while the watch catches up', async () => {
		cluster = await startSingle();
		const member = cluster.member(0);
		const port = Number(new URL(member.clientUrl).port);
		const sockets = new Set<Socket>();
		let isOpen = true;
		const cut = () => sockets.forEach(socket => socket.destroy());
		const proxy = createServer(near => {
			const far = connect(port, '127.0.0.1');
			[near, far].forEach(socket => sockets.add(socket.on('error', cut)));
			return isOpen ? near.pipe(far).pipe(near) : cut();
		}).unref();
		await once(proxy.listen(0, '127.0.0.1'), 'listening');
		const endpoints = [`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`];
		keys = await LiveKeys.open({ name: '', endpoints }, {}, 20_000);
		const seen: string[] = [];
		let cuts = 1;
		const host = {
			onChange: ({ changes }: LiveChange) => seen.push(String(changes[0]?.after)),
			onState(problem: string | undefined) {
				seen.push(problem?.replace(/\..*/s, '') ?? 'connected');
				// etcd confirms a watch at once, and sends older changes up to 100 ms later.
				if (problem === undefined && cuts-- > 0) cut();
			},
			onEnd: assert.fail,
		};
		const duringOutage = async (...commands: string[][]) => {
			isOpen = false;
			cut();
			for (const command of commands) await cluster?.etcdctl(command);
			isOpen = true;
		};
		await keys.watch('/a', false, host, new AbortController().signal);
		await duringOutage(['put', '/a', '1'], ['put', '/a', '2']);
		await until('the second connection', () => seen.filter(each => each === 'connected').length === 2, 60_000);
		await cluster.etcdctl(['put', '/a', '3']);
		await until('the last change', () => seen.includes('3'), 60_000);
		const isChange = (each: string) => /^\d$/.test(each);
		assert.deepEqual(seen.filter(isChange), ['1', '2', '3']);
		const outage = ['The connection was lost', 'connected'];
		assert.deepEqual(
			seen.filter(each => !isChange(each)),
			[...outage, ...outage],
		);

		seen.length = 0;
		await duringOutage(['put', '/a', '4'], ['put', 'b', ''], ['put', 'b', ''], ['compact', '7']);
		await until('the note about the compaction', () => seen.length >= 3, 60_000);
		await cluster.etcdctl(['put', '/a', '5']);
		await cluster.etcdctl(['put', '/a', '6']);
		await until('a change after the compaction', () => seen.includes('6'), 60_000);
		assert.deepEqual(
			seen.filter(each => !isChange(each)),
			[...outage, 'Changes after revision 4 may be missing because of a compaction'],
		);
		proxy.close();
	});

	it('are read from a last known member if the saved one is dead, but not from another cluster', async () => {
		const { header } = JSON.parse(
			(await empty.etcdctl(['member', 'list', '--write-out=json'])).replace(/("cluster_id":)(\d+)/, '$1"$2"'),
		);
		const endpoints = [`http://127.0.0.1:${await freePort()}`];
		const count = async (clusterId: string) => {
			keys?.close();
			const lastKnown = { clusterId, urls: empty.endpoints };
			keys = await LiveKeys.open({ name: '', endpoints, discover: true, lastKnown }, {}, 20_000);
			return keys.count('');
		};
		assert.equal(await count(BigInt(header.cluster_id).toString(16)), 0);
		await assert.rejects(count('1'), /No member responded/);
	});

	it('come from another member if the first one hangs, also for a watch, or if the only given one dies', async () => {
		cluster = await startCluster({ size: 3 });
		const { endpoints } = cluster;
		await cluster.etcdctl(['put', '/a', '1']);
		const { header } = JSON.parse(
			(await cluster.etcdctl(['member', 'list', '--write-out=json'])).replace(/("cluster_id":)(\d+)/, '$1"$2"'),
		);
		let lastKnown;
		keys = await LiveKeys.open({ name: '', endpoints }, {}, 2000);
		const [early, single] = await Promise.all([
			LiveKeys.open({ name: '', endpoints }, {}, 2000),
			LiveKeys.open({ name: '', endpoints: endpoints.slice(0, 1), discover: true }, {}, 2000, async () => lastKnown),
		]);
		try {
			const seen: string[] = [];
			const host = { onChange: ({ what }) => seen.push(what), onState: () => undefined, onEnd: assert.fail };
			await early.watch('/b', false, host, new AbortController().signal);
			assert.equal(await single.count('/'), 1);
			cluster.member(0).pause();
			assert.deepEqual(await Promise.all([early.count('/'), early.count('/a'), keys.count('/')]), [1, 1, 1]);
			await cluster.member(0).kill();
			lastKnown = { clusterId: BigInt(header.cluster_id).toString(16), urls: endpoints };
			assert.equal(await single.count('/'), 1);
			await cluster.etcdctl(['put', '/b', '1', '--command-timeout=30s'], { endpoint: endpoints[1] });
			await until('the change at the other member', () => seen.includes('created'), 30_000);
		} finally {
			early.close();
			single.close();
		}
	});

	it('start at the prefixes and keys that a user may read', async () => {
		cluster = await startSingle({ flags: ['--bcrypt-cost=4'] });
		for (const command of [
			...['/app/a', '/app/deep/b', '/apple', '/mode', '/mode2', '/out/c'].map(key => `put ${key} x`),
			'role add app',
			'role grant-permission app read /app/ --prefix',
			'role grant-permission app readwrite /app/deep/ --prefix',
			'role grant-permission app read /mode',
			'role grant-permission app write /out/ --prefix',
			'user add app:not-real',
			'user grant-role app app',
			'user add root:not-real',
			'auth enable',
		]) {
			await cluster.etcdctl(command.split(' '));
		}
		keys = await LiveKeys.open(
			{ name: '', endpoints: cluster.endpoints, user: 'app' },
			{ password: 'not-real' },
			20_000,
		);
		const roots = await findRoots(keys, 'app');
		assert.deepEqual((await listRoots(keys, roots)).rows, [
			{ kind: 'folder', name: '/app/', keys: 2 },
			{ kind: 'key', name: '/mode' },
		]);
		assert.deepEqual(await searchRoots(keys, roots, '', 2), { names: ['/app/a', '/app/deep/b'], count: 3 });
		assert.deepEqual(await searchRoots(keys, roots, '/app/d', 9), { names: ['/app/deep/b'], count: 1 });
		await assert.rejects(searchRoots(keys, roots, '/out/', 9), /permission/);
		assert.deepEqual(await findRoots(keys, undefined), []);
	});

	it('let the process end if they are closed during a watch', async () => {
		const script = `const { LiveKeys } = await import('./src/keys/live-keys.ts');
			const keys = await LiveKeys.open({ name: '', endpoints: [process.argv[1]] }, {}, 20_000);
			await keys.watch('/a', false, { onState() {} }, new AbortController().signal);
			keys.close();
			process.on('beforeExit', () => console.log('ended'));
			setTimeout(process.exit, 20_000).unref();`;
		assert.equal(await run(process.execPath, ['--input-type=module', '-e', script, ...empty.endpoints]), 'ended\n');
	});

	it('are read by the built command line although proxy variables are set', async () => {
		cluster = await startSingle();
		await cluster.etcdctl(['put', '/a', 'the value']);
		// etcd is no proxy, so using it as one fails.
		const url = cluster.member(0).clientUrl;
		const env = { grpc_proxy: url, https_proxy: url, http_proxy: url, no_proxy: '', no_grpc_proxy: '' };
		const { stdout, stderr } = await quorum(['keys', 'get', '/a', '--endpoints', url], env);
		assert.match(stdout, /the value/, stderr);
	});

	it('name the stage at which the connection to the member failed', async () => {
		cluster = await startSingle({ tls: true });
		const refusal = async (files: { caFile?: string }, reason: RegExp) => {
			keys?.close();
			keys = await LiveKeys.open({ name: '', endpoints: cluster?.endpoints ?? [], ...files }, {}, 20_000);
			await assert.rejects(keys.count('/'), reason);
		};
		await refusal({}, /server certificate is not trusted/);
		await refusal({ caFile: cluster.tls?.ca ?? '' }, /requires a client certificate/);
		await cluster.member(0).kill();
		await refusal({}, /TCP connection failed/);
	});
});
