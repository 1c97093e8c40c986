import { run } from '../../scripts/setup/exec.mjs';
import { patchMemberData } from './corrupt.ts';
import type { MemberMaker } from './etcd-cluster.ts';
import { cleanEnv, type Member } from './etcd-member.ts';
import { startLoad, Writer, type ClientTls, type Load } from './load.ts';
import type { Pki } from './pki.ts';

export interface Learner {
	id: string;
	member: Member;
}

interface Parts {
	dir: string;
	members: Member[];
	pki: Pki | undefined;
	tls: ClientTls | undefined;
	makeMember: MemberMaker;
	removeDir: (dir: string) => void;
}

/** A running cluster; `close` stops its members and deletes their data. */
export class Cluster {
	/** In start order, learners last. */
	readonly members: readonly Member[];
	readonly dir: string;
	readonly pki: Pki | undefined;
	/** Certificates that are always valid, also if a test uses invalid ones; undefined without TLS. */
	readonly tls: ClientTls | undefined;
	readonly #parts: Parts;
	readonly #writers: Writer[] = [];
	readonly #loads = new Set<Load>();

	constructor(parts: Parts) {
		this.#parts = parts;
		this.members = parts.members;
		this.dir = parts.dir;
		this.pki = parts.pki;
		this.tls = parts.tls;
	}

	get endpoints(): string[] {
		return this.members.map(member => member.clientUrl);
	}

	/** The member at that index; throws if there is none. */
	member(index: number): Member {
		const member = this.members[index];
		if (member === undefined) throw new Error(`The cluster has no member ${index}.`);
		return member;
	}

	/** Runs the first member's etcdctl and returns its output; throws if it fails. `args` override the default flags. */
	etcdctl(args: readonly string[], options: { endpoint?: string; json?: boolean } = {}): Promise<string> {
		const endpoint = options.endpoint ?? this.members.filter(({ running }) => running).map(m => m.clientUrl)[0];
		const flags = [
			`--endpoints=${endpoint ?? this.endpoints.join(',')}`,
			...(options.json ? ['--write-out=json'] : []),
			...(this.tls ? [`--cacert=${this.tls.ca}`, `--cert=${this.tls.cert}`, `--key=${this.tls.key}`] : []),
		];
		return run(this.member(0).binaries.etcdctl, [...flags, ...args], { env: cleanEnv() });
	}

	#writer(index: number): Writer {
		const writer = new Writer(this.member(index).clientUrl, this.tls);
		this.#writers.push(writer);
		return writer;
	}

	/** Writes values of the given total size, by default 64 KiB each, to new keys or repeatedly to `keys` keys. */
	fill(options: {
		bytes: number;
		prefix?: string;
		valueBytes?: number;
		keys?: number;
		member?: number;
	}): Promise<number> {
		const { bytes, member = 0, ...rest } = options;
		return this.#writer(member).fill(bytes, rest);
	}

	/** Writes small values through all running voters at the given total rate until stopped. */
	startLoad(putsPerSecond: number): Load {
		const voters = this.members.filter(member => member.running && !member.learner);
		const writers = voters.map(member => this.#writer(this.members.indexOf(member)));
		const load = startLoad(writers, putsPerSecond);
		const tracked: Load = {
			get puts() {
				return load.puts;
			},
			stop: () => {
				this.#loads.delete(tracked);
				return load.stop();
			},
		};
		this.#loads.add(tracked);
		return tracked;
	}

	/**
	 * Waits until every member has that cluster version (`3.5`) and has responded to linearizable reads for two seconds,
	 * because members reconnect after a version change.
	 */
	async decided(version: string, timeoutMs = 60_000): Promise<void> {
		const deadline = Date.now() + timeoutMs;
		let steadySince = Date.now();
		while (Date.now() - steadySince < 2000) {
			if (Date.now() > deadline) throw new Error(`The cluster was not steady at version ${version} in time.`);
			const pages = await Promise.all(this.members.flatMap(member => [member.get('/version'), member.get('/health')]));
			const isSteady = pages.every(
				page => page?.body.includes(`"etcdcluster":"${version}.`) || /"health":"true"/.test(page?.body ?? ''),
			);
			if (!isSteady) steadySince = Date.now();
			await new Promise(resolve => setTimeout(resolve, 100));
		}
	}

	async revision(): Promise<string> {
		const answer = await this.etcdctl(['get', 'no-such-key'], { json: true });
		const revision = /"revision":(\d+)/.exec(answer)?.[1];
		if (revision === undefined) throw new Error(`etcdctl did not print the revision: ${answer}`);
		return revision;
	}

	/** A member that has neither joined nor started; it ends with the cluster. */
	async makeMember(name: string): Promise<Member> {
		const member = await this.#parts.makeMember(name, this.members.length);
		this.#parts.members.push(member);
		return member;
	}

	/** Adds a member as a learner; by default, also starts it and waits until it responds. */
	addLearner(options: { name?: string; start?: boolean } = {}): Promise<Learner> {
		return this.addMember({ ...options, isLearner: true });
	}

	async addMember({ name = `m${this.members.length}`, start = true, isLearner = false }): Promise<Learner> {
		const voters = this.members.map(({ name: other, peerUrl }) => `${other}=${peerUrl}`);
		const member = await this.#parts.makeMember(name, this.members.length);
		member.learner = isLearner;
		const answer = await this.etcdctl([
			'member',
			'add',
			name,
			`--learner=${isLearner}`,
			`--peer-urls=${member.peerUrl}`,
		]);
		const id = /^Member\s+([0-9a-f]+) added/m.exec(answer)?.[1];
		if (id === undefined) throw new Error(`etcdctl did not print the new member: ${answer}`);
		this.#parts.members.push(member);
		const initial = [...voters, `${name}=${member.peerUrl}`].join(',');
		if (start) {
			member.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=existing']);
			await member.ready();
		}
		return { id, member };
	}

	/**
	 * Changes a stored value of one member, so that its hash differs. `find` is part of a stored value, and `replace` must
	 * have the same length. Use `wait: false` if etcd checks for corruption, because the member may become unhealthy
	 * immediately.
	 */
	async corruptMember(index: number, find: Buffer, replace: Buffer, { wait = true } = {}): Promise<void> {
		const member = this.member(index);
		await member.stop();
		patchMemberData(member.dataDir, find, replace);
		member.launch();
		if (wait) await member.ready();
	}

	async close(): Promise<void> {
		const loads = [...this.#loads].map(load => load.stop());
		await Promise.all(this.members.map(member => member.kill()));
		for (const writer of this.#writers) writer.close();
		await Promise.all([...loads, ...this.members.map(member => member.peerProxy?.close())]);
		this.#parts.removeDir(this.dir);
	}
}
