import assert from 'node:assert/strict';
import dns from 'node:dns';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { mock } from 'node:test';
import { calls } from '../../../../src/etcd/client/calls.ts';
import { MemberClient } from '../../../../src/etcd/client/member-client.ts';
import { ProbeError } from '../../../../src/net/request-failure.ts';

async function silencesAt(url: string) {
	const client = new MemberClient(url, {}, { timeoutMs: 1000, signal: AbortSignal.timeout(1000) });
	const results = await Promise.allSettled([client.page('/version'), client.call(calls.status)]);
	client.close();
	return results.map(result => {
		assert.ok(result.status === 'rejected' && result.reason instanceof ProbeError);
		return result.reason.silence;
	});
}

// The resolver is a double: a test cannot silence the one of the machine.
describe('A request that times out', () => {
	afterEach(() => mock.restoreAll());

	it('fails at DNS if the resolver has not responded', async () => {
		mock.method(dns, 'lookup', () => undefined);
		const silence = { stage: 'dns', message: 'Cannot resolve host name etcd.invalid: No response within 1 s.' };
		assert.deepEqual(await silencesAt('http://etcd.invalid:2379'), [silence, silence]);
	});

	it('does not fail at DNS if the name was resolved', async () => {
		const server = createServer(socket => socket.resume()).listen(0, '127.0.0.1');
		await once(server, 'listening');
		try {
			const silences = await silencesAt(`http://localhost:${(server.address() as AddressInfo).port}`);
			assert.deepEqual(
				silences.map(({ stage }) => stage),
				['deadline', 'deadline'],
			);
		} finally {
			server.close();
		}
	});
});
