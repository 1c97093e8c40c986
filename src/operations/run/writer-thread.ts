import type { FileHandle } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';

interface Order {
	readonly fd: number;
	readonly bytes: Uint8Array;
	readonly summed: Uint8Array;
}

/** Errors lose their properties when they are sent between threads. */
interface Failure {
	readonly message: string;
	readonly details: object;
}

/** Writes and hashes a file in a worker thread. Shared buffers must not change until `write` resolves. */
export class WriterThread {
	readonly #fd: number;
	readonly #worker = new Worker(`(${work.toString()})(require)`, { eval: true });
	readonly #waiting: PromiseWithResolvers<Uint8Array>[] = [];

	constructor({ fd }: FileHandle) {
		this.#fd = fd;
		this.#worker.on('message', (answer: Uint8Array | Failure) => {
			const waiting = this.#waiting.shift();
			return answer instanceof Uint8Array ? waiting?.resolve(answer) : waiting?.reject(errorOf(answer));
		});
		this.#worker.on('error', error => this.#waiting.splice(0).forEach(({ reject }) => reject(error)));
	}

	/** `summed` can differ from `bytes`, because the end of a file can be the hash itself. */
	async write(bytes: Uint8Array, summed: Uint8Array): Promise<void> {
		await this.#send({ fd: this.#fd, bytes, summed });
	}

	/** The SHA-256 of all `summed` bytes. */
	sum(): Promise<Uint8Array> {
		return this.#send('sum');
	}

	/** Waits for pending writes; then the file can be closed. */
	async close(): Promise<void> {
		await this.#worker.terminate();
	}

	#send(order: Order | 'sum'): Promise<Uint8Array> {
		const answer = Promise.withResolvers<Uint8Array>();
		this.#waiting.push(answer);
		this.#worker.postMessage(order);
		return answer.promise;
	}
}

function errorOf({ message, details }: Failure): Error {
	return Object.assign(new Error(message), details);
}

/** Passed to the thread as source text, so it cannot use anything else in this file. */
function work(load: typeof process.getBuiltinModule): void {
	const { createHash } = load('node:crypto');
	const { writeSync } = load('node:fs');
	const { parentPort } = load('node:worker_threads');
	const hash = createHash('sha256');
	const done = new Uint8Array();
	const carryOut = ({ fd, bytes, summed }: Order): Uint8Array => {
		// A write can be partial.
		for (let at = 0; at < bytes.length;) {
			at += writeSync(fd, bytes, at);
		}
		hash.update(summed);
		return done;
	};
	parentPort?.on('message', (order: Order | 'sum') => {
		try {
			parentPort.postMessage(order === 'sum' ? hash.digest() : carryOut(order));
		} catch (error) {
			const failure = error instanceof Error ? error : new Error(String(error));
			parentPort.postMessage({ message: failure.message, details: { ...failure } });
		}
	});
}
