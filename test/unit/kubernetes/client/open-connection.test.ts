import assert from 'node:assert/strict';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { ProbeError } from '../../../../src/net/request-failure.ts';
import { openConnection } from '../../../../src/kubernetes/client/open-connection.ts';

/** A load balancer; the connections in `dead` lead to a server that is down. */
async function startBalancer(dead: (nth: number) => boolean, how: 'cut' | 'silent') {
	let count = 0;
	const server: Server = createServer((socket: Socket) => {
		socket.on('error', () => undefined);
		if (!dead(count++)) socket.write('hello');
		else if (how === 'cut') socket.destroy();
	});
	await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
	// A server that listens has a port.
	const { port } = server.address() as AddressInfo;
	/** Opens a connection and waits for the first data, like a TLS handshake. */
	const open = (signal: AbortSignal) =>
		new Promise<{ socket: Socket }>((resolve, reject) => {
			const socket = connect({ port, host: '127.0.0.1', signal });
			socket.once('data', () => resolve({ socket }));
			socket.on('error', () => undefined);
			socket.once('close', () => reject(new ProbeError('tls', 'cut')));
		});
	return { open, count: () => count, close: () => server.close() };
}

describe('A connection to an API server behind a load balancer', () => {
	const never = new AbortController().signal;

	it('uses the next server if the first one closes the connection', async () => {
		const balancer = await startBalancer(nth => nth < 2, 'cut');
		const { socket } = await openConnection(balancer.open, 5000, never);
		socket.destroy();
		balancer.close();
		assert.equal(balancer.count(), 3);
	});

	it('uses the next server if the first one does not respond', async () => {
		const balancer = await startBalancer(nth => nth === 0, 'silent');
		const { socket } = await openConnection(balancer.open, 5000, never);
		socket.destroy();
		balancer.close();
		assert.equal(balancer.count(), 2);
	});

	it('fails with the last error or after the time limit', async () => {
		const cut = await startBalancer(() => true, 'cut');
		await assert.rejects(openConnection(cut.open, 5000, never), /cut/);
		assert.equal(cut.count(), 10);
		cut.close();
		const silent = await startBalancer(() => true, 'silent');
		await assert.rejects(openConnection(silent.open, 300, never), /No response within 0.3 s/);
		silent.close();
	});

	it('does not retry after a certificate error', async () => {
		let count = 0;
		const refuse = () => {
			count++;
			return Promise.reject(Object.assign(new ProbeError('tls', 'not trusted'), { handshake: {} }));
		};
		await assert.rejects(openConnection(refuse, 5000, never), /not trusted/);
		assert.equal(count, 1);
	});
});
