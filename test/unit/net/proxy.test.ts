import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, connect, type AddressInfo, type Server, type Socket } from 'node:net';
import { dialThrough, proxyFor } from '../../../src/net/proxy.ts';

async function listening(onSocket: (socket: Socket) => void): Promise<{ server: Server; port: number }> {
	const server = createServer(socket => onSocket(socket.on('error', () => socket.destroy())));
	server.listen(0, '127.0.0.1');
	await once(server, 'listening');
	// A server that listens has a port.
	return { server, port: (server.address() as AddressInfo).port };
}

describe('A proxy', () => {
	const servers: Server[] = [];
	let target: number;
	const asked: string[] = [];

	before(async () => {
		const echo = await listening(socket => socket.pipe(socket));
		servers.push(echo.server);
		target = echo.port;
	});
	after(() => servers.forEach(server => server.close()));

	const roundTrip = async (proxy: string, signal = AbortSignal.timeout(20_000)): Promise<string> => {
		const socket = await dialThrough(proxy)('api.example', target, signal);
		socket.write('hello');
		// A stream without an encoding returns buffers.
		const [answer] = (await once(socket, 'data')) as [Buffer];
		socket.destroy();
		return answer.toString();
	};

	it('supports HTTP CONNECT with credentials', async () => {
		const { server, port } = await listening(socket => {
			socket.once('data', head => {
				asked.push(head.toString());
				const onward = connect(target, '127.0.0.1', () => {
					socket.write('HTTP/1.1 200 OK\r\nX: y\r\n\r\n');
					socket.pipe(onward).pipe(socket);
				});
			});
		});
		servers.push(server);
		assert.equal(await roundTrip(`http://me:p%40ss@127.0.0.1:${port}`), 'hello');
		assert.match(asked.join(), new RegExp(`^CONNECT api\\.example:${target} HTTP/1\\.1`));
		assert.ok(asked.join().includes(`Basic ${Buffer.from('me:p@ss').toString('base64')}`));
	});

	it('supports SOCKS5 with remote name resolution', async () => {
		const { server, port } = await listening(socket => {
			socket.once('data', () => {
				socket.write(Buffer.from([5, 0]));
				socket.once('data', request => {
					asked.push(request.subarray(5, 5 + (request[4] ?? 0)).toString());
					const onward = connect(target, '127.0.0.1', () => {
						socket.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
						socket.pipe(onward).pipe(socket);
					});
				});
			});
		});
		servers.push(server);
		assert.equal(await roundTrip(`socks5://127.0.0.1:${port}`), 'hello');
		assert.equal(asked.at(-1), 'api.example');
	});

	it('reports a rejected or closed connection without the password', async () => {
		const refusing = await listening(socket =>
			socket.once('data', () => socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')),
		);
		const ending = await listening(socket => socket.once('data', () => socket.end()));
		servers.push(refusing.server, ending.server);
		await assert.rejects(roundTrip(`http://127.0.0.1:${refusing.port}`), /refused the connection: HTTP\/1\.1 407/);
		await assert.rejects(roundTrip(`socks5://me:canary@127.0.0.1:${ending.port}`), (error: Error) => {
			assert.match(error.message, /did not connect: it closed the connection/);
			return !/canary/.test(error.message);
		});
		await once(ending.server.close(), 'close');
		await assert.rejects(roundTrip(`http://127.0.0.1:${ending.port}`), /connect ECONNREFUSED/);
		assert.throws(
			() => dialThrough('ftp://me:canary@h'),
			(error: Error) => /ftp:/.test(error.message) && !/canary/.test(error.message),
		);
	});

	/** A double of a proxy, which gives these replies in turn and then closes the connection. */
	const replying = async (...replies: (string | number[])[]): Promise<string> => {
		const { server, port } = await listening(socket =>
			socket.on('data', request => {
				asked.push(request.toString());
				const reply = replies.shift();
				return reply ? socket.write(Buffer.from(reply)) : socket.end();
			}),
		);
		servers.push(server);
		return `127.0.0.1:${port}`;
	};

	it('signs in with SOCKS5, and gives the reason of a refusal', async () => {
		const result = (code: number) => [5, code, 0, 1, 0, 0, 0, 0, 0, 0];
		assert.equal(await roundTrip(`socks5://me:p%40ss@${await replying([5, 2], [1, 0], result(0), 'hi')}`), 'hi');
		assert.ok(asked.includes('\x01\x02me\x04p@ss'));
		await assert.rejects(roundTrip(`socks5://me:x@${await replying([5, 2], [1, 1])}`), /rejected the user name/);
		await assert.rejects(roundTrip(`socks5://${await replying([5, 255])}`), /requires an authentication method/);
		await assert.rejects(roundTrip(`socks5://${await replying([5, 0], result(5))}`), /ConnectionRefused/);
	});

	it('keeps the bytes after the response to CONNECT, and limits its length', async () => {
		assert.equal(await roundTrip(await replying('HTTP/1.0 200 OK\r\n\r\nearly')), 'early');
		await assert.rejects(roundTrip(await replying(`HTTP/1.1 200 OK\r\nX: ${'x'.repeat(70_000)}`)), /Header overflow/);
	});

	it('is named without its login, however that is written', async () => {
		const address = await replying();
		for (const scheme of ['', 'http://', 'socks5://', 'ftp://']) {
			for (const password of ['canary', 'a@canary', 'a/canary', 'canary#a', 'canary%']) {
				await assert.rejects(
					roundTrip(`${scheme}bob:${password}@${address}`),
					({ message }: Error) => message.includes(address) && !/bob|canary/.test(message),
				);
			}
		}
		assert.throws(() => dialThrough(`bob:12/canary@${address}`), /percent-encoded/);
		for (const proxy of [`${address}:bob:canary`, `http://bob:canary%40${address}`, 'bob:canary']) {
			assert.throws(
				() => dialThrough(proxy),
				({ message }: Error) => /is invalid/.test(message) && !/canary/.test(message),
			);
		}
	});

	for (const scheme of ['http', 'https', 'socks5']) {
		it(`is disconnected at the deadline if it does not respond to ${scheme}`, async () => {
			const deadline = new AbortController();
			const { server, port } = await listening(socket => socket.on('data', () => deadline.abort()));
			await assert.rejects(roundTrip(`${scheme}://127.0.0.1:${port}`, deadline.signal), /proxy 127\.0\.0\.1/i);
			await once(server.close(), 'close');
		});
	}

	it('is read from the lowercase variable if the uppercase one is empty', () => {
		const env = { HTTPS_PROXY: '', https_proxy: 'http://p:1', NO_PROXY: '', no_proxy: 'inner.example' };
		assert.equal(proxyFor(new URL('https://api.example'), undefined, env), 'http://p:1');
		assert.equal(proxyFor(new URL('https://inner.example'), undefined, env), undefined);
	});

	it('is read from the kubeconfig, else from the environment, unless the host is exempt', () => {
		const url = (text: string) => new URL(text);
		const env = { HTTPS_PROXY: 'http://p:1', NO_PROXY: 'inner.example,.corp, 10.0.0.7' };
		assert.equal(proxyFor(url('https://api.example'), 'socks5://own', env), 'socks5://own');
		assert.equal(proxyFor(url('https://api.example'), undefined, env), 'http://p:1');
		for (const host of [
			'inner.example',
			'a.inner.example',
			'api.corp',
			'10.0.0.7',
			'localhost',
			'127.0.0.1',
			'[::1]',
		]) {
			assert.equal(proxyFor(url(`https://${host}:6443`), undefined, env), undefined, host);
		}
		assert.equal(proxyFor(url('https://api.example'), undefined, {}), undefined);
	});

	it('is not used for exempt address ranges and ports', () => {
		const env = { HTTPS_PROXY: 'http://p:1', NO_PROXY: '10.1.0.0/16,fd00::/8,api.example:6443,172.16.0.0/99' };
		const proxied = (host: string) => proxyFor(new URL(`https://${host}`), undefined, env) !== undefined;
		assert.deepEqual(
			['10.1.200.3', '10.2.0.1', '[fd00::12]', '[fe80::1]', 'api.example:6443', 'api.example', '172.16.0.1'].filter(
				proxied,
			),
			['10.2.0.1', '[fe80::1]', 'api.example', '172.16.0.1'],
		);
	});
});
