import { createServer, type Server } from 'node:net';

/** Below the range for outgoing connections, so that none of them takes a port before its server starts. */
const firstPort = 12_000;
const blockCount = 100;
const blockSize = 200;

function listen(port: number): Promise<Server | undefined> {
	return new Promise(resolve => {
		const server = createServer(socket => socket.destroy());
		server.once('error', () => resolve(undefined));
		server.listen(port, '127.0.0.1', () => resolve(server));
	});
}

/**
 * A number from 0 to 99 that no other test process has. This process listens on the first port of that block until it exits,
 * so the port of a server that is stopped, or not started yet, is not given to another one.
 */
export async function reserveBlock(): Promise<number> {
	const start = Math.floor(Math.random() * blockCount);
	for (let offset = 0; offset < blockCount; offset++) {
		const block = (start + offset) % blockCount;
		if ((await listen(firstPort + block * blockSize))?.unref()) return block;
	}
	throw new Error(`No free block of ports on 127.0.0.1 from ${firstPort}.`);
}

async function* reservedPorts(): AsyncGenerator<number, never> {
	for (;;) {
		const first = firstPort + (await reserveBlock()) * blockSize;
		for (let port = first + 1; port < first + blockSize; port++) {
			const server = await listen(port);
			if (server === undefined) continue;
			await new Promise(resolve => server.close(resolve));
			yield port;
		}
	}
}

const ports = reservedPorts();

/** A free loopback port that no running test process has used. */
export async function freePort(): Promise<number> {
	return (await ports.next()).value;
}
