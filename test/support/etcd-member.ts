import type { ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { endChild, start } from '../../scripts/setup/exec.mjs';
import { etcdBinaries, type EtcdBinaries, type EtcdVersion } from './etcd-binaries.ts';
import type { ClientTls } from './load.ts';
import type { TcpProxy } from './tcp-proxy.ts';

const logLimit = 4_000_000;

export interface MemberConfig {
	name: string;
	binaries: EtcdBinaries;
	clientUrl: string;
	/** Of the HTTP pages, if the client URL serves only gRPC. */
	httpUrl?: string | undefined;
	peerUrl: string;
	metricsUrl?: string | undefined;
	dataDir: string;
	/** Without the initial cluster, which is only known at the first start. */
	flags: readonly string[];
	tls?: ClientTls | undefined;
	peerProxy?: TcpProxy | undefined;
}

/** Excludes ETCD_ variables of this machine, which would configure the members. */
export function cleanEnv(): NodeJS.ProcessEnv {
	const kept = Object.entries(process.env).filter(([name]) => !/^ETCD(CTL)?_/.test(name));
	// Required by 3.4 on arm64; ignored on other machines.
	return { ...Object.fromEntries(kept), ...(process.arch === 'arm64' ? { ETCD_UNSUPPORTED_ARCH: 'arm64' } : {}) };
}

export class Member {
	readonly name: string;
	readonly clientUrl: string;
	readonly httpUrl: string;
	readonly peerUrl: string;
	readonly metricsUrl: string | undefined;
	readonly dataDir: string;
	binaries: EtcdBinaries;
	readonly peerProxy: TcpProxy | undefined;
	/** Whether it is a learner, for which /health does not report success. */
	learner = false;
	readonly #config: MemberConfig;
	#initial: readonly string[] = [];
	#child: ChildProcess | undefined;
	#ended: Promise<void> = Promise.resolve();
	#log: string[] = [];
	#logLength = 0;

	constructor(config: MemberConfig) {
		this.#config = config;
		this.name = config.name;
		this.clientUrl = config.clientUrl;
		this.httpUrl = config.httpUrl ?? config.clientUrl;
		this.peerUrl = config.peerUrl;
		this.metricsUrl = config.metricsUrl;
		this.dataDir = config.dataDir;
		this.binaries = config.binaries;
		this.peerProxy = config.peerProxy;
	}

	get running(): boolean {
		return this.#child !== undefined;
	}

	get pid(): number | undefined {
		return this.#child?.pid;
	}

	/** The flags of the last start that are not in its configuration. */
	get extraFlags(): readonly string[] {
		return this.#initial;
	}

	/** For the next start. */
	removeFlags(names: readonly string[]): void {
		this.#initial = this.#initial.filter(flag => !names.includes(flag.replace(/=.*/s, '')));
	}

	/** The value of a flag such as `--cert-file` in its configuration. */
	firstValueOf(name: string): string {
		return this.#config.flags.find(flag => flag.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
	}

	/** The value that the last start used. */
	lastValueOf(name: string): string {
		const extra = this.#initial.findLast(flag => flag.startsWith(`${name}=`));
		return extra?.slice(name.length + 1) ?? this.firstValueOf(name);
	}

	/** Output of all starts, truncated to the latest part. */
	log(): string {
		return this.#log.join('');
	}

	/** Starts the process without waiting. */
	launch(initial: readonly string[] = this.#initial): void {
		this.#initial = initial;
		const child = start(this.binaries.etcd, [...this.#config.flags, ...initial], {
			stdio: ['ignore', 'pipe', 'pipe'],
			env: cleanEnv(),
		});
		const keep = (data: Buffer): void => {
			const text = data.toString();
			this.#log.push(text);
			this.#logLength += text.length;
			while (this.#logLength > logLimit) this.#logLength -= this.#log.shift()?.length ?? 0;
		};
		child.stdout.on('data', keep);
		child.stderr.on('data', keep);
		this.#child = child;
		this.#ended = new Promise(resolve => {
			const gone = (): void => {
				this.#child = undefined;
				resolve();
			};
			child.once('close', gone);
			child.once('error', error => {
				keep(Buffer.from(String(error)));
				gone();
			});
		});
	}

	async #end(signal: NodeJS.Signals): Promise<void> {
		if (this.#child) endChild(this.#child, signal);
		await this.#ended;
	}

	kill(): Promise<void> {
		return this.#end('SIGKILL');
	}

	/** Stops it like systemd does. */
	stop(): Promise<void> {
		return this.#end('SIGTERM');
	}

	/** Suspends the process: connections stay open without responses. */
	pause(): void {
		this.#child?.kill('SIGSTOP');
	}

	resume(): void {
		this.#child?.kill('SIGCONT');
	}

	/** Starts it with another version, without waiting until it is ready. */
	async changeVersion(version: EtcdVersion): Promise<void> {
		await this.stop();
		this.binaries = await etcdBinaries(version);
		this.launch();
	}

	async restart(): Promise<void> {
		this.resume();
		await this.stop();
		this.launch();
		await this.ready();
	}

	/** Sends a GET request with a valid client certificate; undefined without a response. */
	get(path: string): Promise<{ status: number; body: string } | undefined> {
		const { tls } = this.#config;
		return new Promise(resolve => {
			const options = { timeout: 2000, agent: false };
			const sent =
				tls === undefined
					? httpRequest(new URL(path, this.httpUrl), options)
					: httpsRequest(new URL(path, this.httpUrl), {
							...options,
							cert: readFileSync(tls.cert),
							key: readFileSync(tls.key),
							// A test may use an invalid server certificate.
							rejectUnauthorized: false,
						});
			sent.on('response', response => {
				let body = '';
				response.on('data', data => (body += data));
				response.on('end', () => resolve({ status: response.statusCode ?? 0, body }));
				response.on('error', () => resolve(undefined));
			});
			sent.on('timeout', () => sent.destroy());
			sent.on('error', () => resolve(undefined));
			sent.end();
		});
	}

	/** Waits until a voter serves linearizable reads, or a learner responds. */
	async ready(timeoutMs = 30_000): Promise<void> {
		const deadline = Date.now() + timeoutMs;
		while (Date.now() < deadline) {
			if (!this.running) throw new Error(`etcd ${this.name} ended while starting:\n${this.log().slice(-4000)}`);
			const answer = await this.get(this.learner ? '/version' : '/health');
			if (answer?.status === 200 && (this.learner || answer.body.includes('"health":"true"'))) return;
			await new Promise(resolve => setTimeout(resolve, 50));
		}
		throw new Error(`etcd ${this.name} was not ready after ${timeoutMs} ms:\n${this.log().slice(-4000)}`);
	}
}
