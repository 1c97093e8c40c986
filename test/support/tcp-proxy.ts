import { createServer, connect, type Socket } from 'node:net';
import { freePort } from './ports.ts';

export interface TcpProxy {
	port: number;
	/** Delay of each chunk in each direction; can change while connections are open. */
	delayMs: number;
	/** While true, data is held back but connections stay open, like in a network partition. */
	stalled: boolean;
	close(): Promise<void>;
}

/** A loopback proxy to `target` with an optional delay. */
export async function startTcpProxy(
	target: { host?: string; port: number; delayMs?: number },
	listenPort?: number,
): Promise<TcpProxy> {
	const sockets = new Set<Socket>();
	const port = listenPort ?? (await freePort());

	/** Each chunk waits for the previous one, so the order is kept if the delay changes. */
	function pass(from: Socket, to: Socket): void {
		let last = Promise.resolve();
		const later = (due: number, act: () => void): void => {
			last = last.then(async () => {
				while (proxy.stalled || Date.now() < due) {
					await new Promise(resolve => setTimeout(resolve, proxy.stalled ? 20 : Math.max(1, due - Date.now())));
				}
				act();
			});
		};
		from.on('data', chunk => later(Date.now() + proxy.delayMs, () => to.write(chunk)));
		from.on('end', () => later(Date.now() + proxy.delayMs, () => to.end()));
		from.on('error', () => to.destroy());
		from.on('close', () => {
			sockets.delete(from);
			if (from.errored) to.destroy();
		});
		sockets.add(from);
	}

	const server = createServer(near => {
		const far = connect({ host: target.host ?? '127.0.0.1', port: target.port });
		near.setNoDelay(true);
		far.setNoDelay(true);
		pass(near, far);
		pass(far, near);
	});
	const proxy: TcpProxy = {
		port,
		delayMs: target.delayMs ?? 0,
		stalled: false,
		close: () =>
			new Promise(resolve => {
				proxy.stalled = false;
				server.close(() => resolve());
				for (const socket of sockets) socket.destroy();
			}),
	};
	await new Promise<void>((resolve, reject) => {
		server.once('error', reject);
		server.listen(port, '127.0.0.1', resolve);
	});
	return proxy;
}
