import { readFileSync } from 'node:fs';
import { Client, credentials } from '@grpc/grpc-js';

export interface ClientTls {
	ca: string;
	cert: string;
	key: string;
}

export interface Load {
	readonly puts: number;
	stop(): Promise<{ puts: number; failed: number; putsPerSecond: number }>;
}

/** grpc-js would send the address as the server name, which Node.js refuses. The certificates of members also have this name. */
export const namedLocalhost = { 'grpc.ssl_target_name_override': 'localhost' };

export function openClient(url: string, tls: ClientTls | undefined): Client {
	const { host } = new URL(url);
	if (tls === undefined) return new Client(host, credentials.createInsecure());
	// Some tests give a member a certificate without that name. The CA is still checked.
	const anyName = { checkServerIdentity: () => undefined };
	const secure = credentials.createSsl(readFileSync(tls.ca), readFileSync(tls.key), readFileSync(tls.cert), anyName);
	return new Client(host, secure, namedLocalhost);
}

function varint(value: number): Buffer {
	const bytes: number[] = [];
	for (; value > 127; value = Math.floor(value / 128)) bytes.push((value % 128) + 128);
	return Buffer.from([...bytes, value]);
}

/** Encodes a PutRequest (key is field 1, value field 2) without the client under test. */
function putRequest({ key, value }: { key: string; value: Buffer }): Buffer {
	const bytes = Buffer.from(key);
	return Buffer.concat([
		Buffer.from([0x0a]),
		varint(bytes.length),
		bytes,
		Buffer.from([0x12]),
		varint(value.length),
		value,
	]);
}

/** Writes keys to one member over one connection. */
export class Writer {
	readonly #client: Client;

	constructor(url: string, tls?: ClientTls) {
		this.#client = openClient(url, tls);
	}

	put(key: string, value: Buffer, deadlineMs = 10_000): Promise<void> {
		return new Promise((resolve, reject) => {
			this.#client.makeUnaryRequest(
				'/etcdserverpb.KV/Put',
				putRequest,
				answer => answer,
				{ key, value },
				{ deadline: Date.now() + deadlineMs },
				error => (error ? reject(error) : resolve()),
			);
		});
	}

	/** Writes values of `valueBytes` to new keys, with limited concurrency; returns the number of keys. */
	async fill(bytes: number, { prefix = 'fill', valueBytes = 64 * 1024, keys = Infinity } = {}): Promise<number> {
		const count = Math.ceil(bytes / valueBytes);
		let next = 0;
		const worker = async (): Promise<void> => {
			while (next < count) {
				const index = next++;
				const value = Buffer.alloc(valueBytes, `${index} `);
				await this.put(`${prefix}/${String(index % keys).padStart(8, '0')}`, value);
			}
		};
		await Promise.all(Array.from({ length: 16 }, worker));
		return Math.min(count, keys);
	}

	close(): void {
		this.#client.close();
	}
}

/** Maximum number of pending puts. */
const maxUnderWay = 512;

/** Writes small values at up to the given rate. Skips delayed writes, because a burst would be another fault. */
export function startLoad(writers: readonly Writer[], putsPerSecond: number, valueBytes = 100): Load {
	const since = performance.now();
	const value = Buffer.alloc(valueBytes, 'load');
	const underWay = new Set<Promise<void>>();
	let [sent, puts, failed, due] = [0, 0, 0, 0];
	let last = since;
	const send = (): void => {
		const writer = writers[sent % writers.length];
		if (writer === undefined) throw new Error('Load needs a member to write to.');
		const put = writer
			.put(`load/${sent % 10_000}`, value)
			.then(
				() => (puts += 1),
				() => (failed += 1),
			)
			.then(() => {
				underWay.delete(put);
			});
		underWay.add(put);
		sent += 1;
	};
	const tick = (): void => {
		const now = performance.now();
		due = Math.min(due + ((now - last) / 1000) * putsPerSecond, maxUnderWay);
		last = now;
		for (; due >= 1 && underWay.size < maxUnderWay; due -= 1) send();
	};
	const timer = setInterval(tick, 5);
	return {
		get puts() {
			return puts;
		},
		async stop() {
			clearInterval(timer);
			await Promise.all(underWay);
			return { puts, failed, putsPerSecond: puts / ((performance.now() - since) / 1000) };
		},
	};
}

/** Waits for a second with that many successful puts, which a busy machine does not always reach. */
export async function reached(load: Load, putsPerSecond: number): Promise<void> {
	const deadline = Date.now() + 40_000;
	for (;;) {
		const [puts, since] = [load.puts, performance.now()];
		await new Promise(resolve => setTimeout(resolve, 1000));
		if (load.puts - puts >= (putsPerSecond * (performance.now() - since)) / 1000) return;
		if (Date.now() > deadline) throw new Error(`This machine does not reach ${putsPerSecond} puts/s.`);
	}
}
