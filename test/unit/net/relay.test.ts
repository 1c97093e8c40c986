import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect as connectTcp, type Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { connect, type ConnectionOptions } from 'node:tls';
import { openEtcd3 } from '../../../src/etcd/client/etcd3.ts';
import { makeSelfSignedCertificate } from '../../../src/net/client-certificate.ts';
import { openRelay, type Relay } from '../../../src/net/relay.ts';

describe('The relay', () => {
	let relay: Relay;
	/** Doubles of a member, which echo. */
	let remotes: PassThrough[];

	beforeEach(async () => {
		remotes = [];
		relay = await openRelay(() => {
			const remote = new PassThrough();
			remotes.push(remote);
			return Promise.resolve(remote);
		});
	});
	afterEach(() => relay.close());

	const withTls = (identity: ConnectionOptions): Socket =>
		connect({ host: '127.0.0.1', port: relay.port, servername: relay.serverName, ca: relay.cert, ...identity });

	it('joins a client that has its key, and ends both sides when it is closed', async () => {
		const client = withTls({ cert: relay.cert, key: relay.key });
		client.write('hello');
		assert.equal(String(await once(client, 'data')), 'hello');
		relay.close();
		await Promise.all([client, ...remotes].map(each => once(each, 'close')));
		await assert.rejects(once(connectTcp(relay.port, '127.0.0.1'), 'connect'), { code: 'ECONNREFUSED' });
	});

	const strangers: Readonly<Record<string, () => Socket | Promise<Socket>>> = {
		'without TLS': () => connectTcp(relay.port, '127.0.0.1'),
		'without a certificate': () => withTls({}),
		'with another certificate of the same name': async () => withTls(await makeSelfSignedCertificate(relay.serverName)),
	};
	for (const [name, open] of Object.entries(strangers)) {
		it(`refuses a stranger ${name} before it connects to a member`, async () => {
			const stranger = (await open()).resume();
			stranger.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
			await new Promise(resolve => stranger.on('error', resolve).on('close', resolve));
			assert.deepEqual(remotes, []);
		});
	}

	it('gets no write from etcd3', async () => {
		const client = openEtcd3(relay, {
			timeoutMs: 1000,
			token: () => Promise.resolve(undefined),
			forgetToken: assert.fail,
		});
		try {
			await assert.rejects(client.put('a').value('b').exec(), /KV\/Put is not read-only/);
			await assert.rejects(client.delete().all().exec(), /KV\/DeleteRange is not read-only/);
			assert.deepEqual(remotes, []);
		} finally {
			client.close();
		}
	});
});
