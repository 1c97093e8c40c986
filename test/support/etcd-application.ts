import { setTimeout } from 'node:timers/promises';
import { Client, credentials, Metadata, type ClientDuplexStream } from '@grpc/grpc-js';
import { encodeFields } from '../../src/base/formats/protobuf.ts';

type Fields = Parameters<typeof encodeFields>[0];

const encode = (fields: Fields) => Buffer.from(encodeFields(fields));
export const base64 = (text: string) => Buffer.from(text).toString('base64');

/** A client of one member without TLS, which repeats its work until it is stopped. */
export class Application {
	readonly #url: string;
	readonly #client: Client;
	readonly #streams: { cancel(): void }[] = [];
	readonly #loops: Promise<void>[] = [];
	#isStopped = false;
	token: string | undefined;
	/** Whether the last round of `repeat` succeeded. */
	works = false;

	constructor(url: string) {
		this.#url = url;
		this.#client = new Client(new URL(url).host, credentials.createInsecure(), {
			'grpc.max_receive_message_length': -1,
		});
	}

	/** Through the JSON gateway, with a path such as `kv/put`. Throws the error of etcd. */
	async post(path: string, request: object): Promise<Record<string, string>> {
		const response = await fetch(`${this.#url}/v3/${path}`, {
			method: 'POST',
			body: JSON.stringify(request),
			headers: this.token === undefined ? {} : { authorization: this.token },
			signal: AbortSignal.timeout(10_000),
		});
		const body = await response.text();
		if (!response.ok) throw new Error(`HTTP ${response.status}: ${body}`);
		return JSON.parse(body);
	}

	/** By gRPC, with a method such as `KV/Put`. */
	call(method: string, request: Fields, timeoutMs = 10_000): Promise<Buffer | undefined> {
		return new Promise((resolve, reject) => {
			const options = { deadline: Date.now() + timeoutMs };
			this.#client.makeUnaryRequest(
				pathOf(method),
				encode,
				answer => answer,
				request,
				this.#metadata(),
				options,
				(error, answer) => (error ? reject(error) : resolve(answer)),
			);
		});
	}

	/** Sends the first message of a stream, which stays open until it is canceled. */
	open(method: string, request: Fields): ClientDuplexStream<Fields, Buffer> {
		const stream = this.#client.makeBidiStreamRequest(pathOf(method), encode, answer => answer, this.#metadata());
		// Canceling ends it with an error.
		stream.on('error', () => undefined);
		stream.write(request);
		this.#streams.push(stream);
		return stream;
	}

	/** Opens a stream, waits for that many responses, and cancels it. */
	async exchange(method: string, request: Fields, count: number): Promise<Buffer[]> {
		const stream = this.open(method, request);
		const answers: Buffer[] = [];
		await new Promise<void>((resolve, reject) => {
			stream.on('data', answer => answers.push(answer) === count && resolve());
			stream.on('error', reject);
		});
		stream.cancel();
		return answers;
	}

	async signIn(name: string, password: string): Promise<void> {
		this.token = undefined;
		this.token = (await this.post('auth/authenticate', { name, password }))['token'];
	}

	repeat(pauseMs: number, work: () => Promise<unknown>): this {
		const loop = async () => {
			while (!this.#isStopped) {
				this.works = await work().then(
					() => true,
					() => false,
				);
				await setTimeout(pauseMs);
			}
		};
		this.#loops.push(loop());
		return this;
	}

	async stop(): Promise<void> {
		this.#isStopped = true;
		this.#streams.splice(0).forEach(stream => stream.cancel());
		await Promise.all(this.#loops);
		this.#client.close();
	}

	#metadata(): Metadata {
		const metadata = new Metadata();
		if (this.token !== undefined) metadata.set('token', this.token);
		return metadata;
	}
}

function pathOf(method: string): string {
	return `/${method.startsWith('Lock/') ? 'v3lockpb' : 'etcdserverpb'}.${method}`;
}
