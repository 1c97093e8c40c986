import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import type { LiveCluster } from '../../../../src/app/browse/live-cluster.ts';
import { pollCluster } from '../../../../src/app/kubernetes/poll-cluster.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { OddApiServer } from '../../../support/odd-api-server.ts';

const { signal } = new AbortController();
const poll = (cluster: LiveCluster) => cluster.poll({ route: 'api' }, signal);

describe('The state of a context', () => {
	let server: OddApiServer;
	beforeEach(async () => {
		server = await new OddApiServer().start();
	});
	afterEach(() => server.close());

	it('is an outage behind a load balancer that closes connections', async () => {
		const balancer = createServer(socket =>
			socket
				.on('error', () => socket.destroy())
				.resume()
				.end(),
		);
		await once(balancer.listen(0, '127.0.0.1'), 'listening');
		try {
			const { port } = balancer.address() as AddressInfo;
			const opened = await server.open({}, { server: `https://127.0.0.1:${port}` });
			const { apiServerHealth } = await pollCluster(opened, { route: 'api' }, signal);
			assert.match(apiServerHealth?.silence?.reason ?? '', /load balancer without a working server/);
		} finally {
			balancer.close();
		}
	});

	it('recovers from the denials of an API server that has just started', async () => {
		server.answer = (request, response) => request.method === 'POST' && !!response.end('{"status":{"allowed":false}}');
		const cluster = await server.connect();
		await assert.rejects(poll(cluster), /does not have permission/);
		server.answer = () => false;
		await poll(cluster);
		assert.equal(cluster.state.kind, 'connected');
	});

	it('does not sign in again by itself', async () => {
		server.answer = (_request, response) => !!response.writeHead(401).end();
		const cluster = await server.connect({ token: 'wrong' });
		const sent = server.requests.length;
		await assert.rejects(poll(cluster), /rejected the credentials/);
		await assert.rejects(poll(cluster), /rejected the credentials/);
		assert.equal(server.requests.length, sent);
	});

	it('is read again at the end of a diagnosis, because the first result can be an old one', async () => {
		let isListed = false;
		server.answer = (_request, response, { pathname }) => {
			isListed ||= pathname.endsWith('/nodes');
			return isListed && pathname === '/livez' && !!response.writeHead(500).end('[-]etcd failed');
		};
		const options = { timeoutMs: 5000, windowMs: 0, deep: false, settings: defaultSettings, route: 'api' } as const;
		const only = ['kubernetes/api-server-loses-etcd', 'kubernetes/node-not-ready'];
		const host = { signal, progress: () => undefined, bug: assert.ifError };
		const run = await (await server.connect()).diagnose([], { ...options, only }, host);
		assert.equal(run?.report.verdicts.find(({ check }) => check === only[0])?.verdict.kind, 'failed');
	});
});
