import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { MemberClient } from '../../../../src/etcd/client/member-client.ts';
import { ProbeError } from '../../../../src/net/request-failure.ts';
import { dialDirectly } from '../../../../src/net/socket.ts';
import { calls } from '../../../../src/etcd/client/calls.ts';

describe('A member with an invalid advertised URL', () => {
	for (const url of ['unix://localhost:2379', 'http://[fe80::1%25eth0]:2379', 'nonsense', 'https://']) {
		it(`is reported as not responding: ${url}`, async () => {
			const budget = { timeoutMs: 2000, signal: AbortSignal.timeout(2000) };
			const client = new MemberClient(url, {}, budget);
			const isRefusal = (error: unknown) => error instanceof ProbeError && error.message.includes(url);
			await assert.rejects(client.call(calls.memberList), isRefusal);
			await assert.rejects(client.page('/version'), isRefusal);
			client.close();
		});
	}
});

describe('A closed connection', () => {
	it('removes its listeners from the abort signal', async () => {
		const server = createServer().listen(0, '127.0.0.1');
		await new Promise(resolve => server.once('listening', resolve));
		// A server that listens has a port.
		const { port } = server.address() as AddressInfo;
		const { signal } = new AbortController();
		try {
			const socket = await dialDirectly('127.0.0.1', port, signal);
			assert.equal(getEventListeners(signal, 'abort').length, 1);
			socket.destroy();
			await new Promise(resolve => socket.once('close', resolve));
			server.close();
			await assert.rejects(dialDirectly('127.0.0.1', port, signal), ProbeError);
			assert.equal(getEventListeners(signal, 'abort').length, 0);
		} finally {
			server.close();
		}
	});
});
