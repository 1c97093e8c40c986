import { setTimeout } from 'node:timers/promises';
import { MiB } from '../base/bytes.ts';
import { messageOf } from '../base/errors.ts';
import { orAborted } from '../base/or-aborted.ts';
import { sleep } from '../base/node/wait.ts';
import type { Access } from '../net/access.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import type { Etcd3, IKeyValue, Watcher } from '../etcd/client/etcd3.ts';
import { GrpcError, grpcCodes } from '../net/grpc-codes.ts';
import { openRelay, type Relay } from '../net/relay.ts';
import { deadlineError, errorOfCall } from '../net/request-failure.ts';
import { mapKeyOf } from '../storage/format/live-keys.ts';
import type { KeyTreeRow } from '../storage/format/key-tree.ts';
import { accessOf, type Secrets } from '../connect/connect.ts';
import { findKeyUrls } from './key-urls.ts';
import { KeyWatch, type WatchHost } from './key-watch.ts';
import { MemberSockets, type FindUrls } from './member-sockets.ts';

export type { LiveChange, WatchHost } from './key-watch.ts';

/** Keys and folders below a prefix. Names are those of `mapKeyOf`. */
export interface LiveKeyPage {
	readonly rows: readonly KeyTreeRow[];
	/** For each key among the rows, the revision of its last change. */
	readonly revisions: ReadonlyMap<string, number>;
	/** Start of the next page; undefined after the last one. */
	readonly next: string | undefined;
}

export interface LiveValue {
	readonly key: Uint8Array;
	readonly value: Uint8Array;
	readonly revision: number;
	readonly createRevision: number;
	readonly version: number;
	readonly lease?: string;
}

interface ValuePage {
	readonly page: LiveValue[];
	readonly more: boolean;
}

interface LiveLease {
	readonly id: string;
	/** -1 if it has expired. */
	readonly secondsLeft: number;
	readonly grantedSeconds: number;
	readonly keys: readonly Uint8Array[];
}

/** Held by the client with the oldest key; the others wait in this order. */
interface LiveLock {
	readonly name: string;
	readonly leases: readonly string[];
}

/** The first 200 leases, and the locks among them. The number of leases is complete. */
export interface LiveLeases {
	readonly count: number;
	readonly leases: readonly LiveLease[];
	readonly locks: readonly LiveLock[];
}

export interface Account {
	readonly name: string;
	readonly roles: readonly string[];
}

/** Maximum number of leases to query individually. */
const maxLeases = 200;
/** Keys that are read at once; a folder needs only the first. */
const batch = 20;
/** About 100 kB without values. */
const largeBatch = 1000;
const shortestRestMs = 5;
/** So many values of the largest size fit into one response. */
const smallBatch = 16;
const batchBytes = 2 * MiB;
const reconnectPauseMs = 100;

/** Keys, leases and users of a running cluster, with the library `etcd3`. Never changes data; close it after use. */
export class LiveKeys {
	readonly #client: Etcd3;
	readonly #sockets: MemberSockets;
	readonly #relay: Relay;
	readonly #watches = new Set<KeyWatch>();

	private constructor(client: Etcd3, sockets: MemberSockets, relay: Relay) {
		this.#relay = relay;
		this.#client = client;
		this.#sockets = sockets;
	}

	/** `findLastKnown` gives the members that have become known since, for when the given endpoints fail. */
	static async open(
		connection: Connection,
		secrets: Secrets,
		timeoutMs: number,
		findLastKnown?: () => Promise<Connection['lastKnown']>,
	): Promise<LiveKeys> {
		const access = await accessOf(connection, secrets);
		const findUrls = async (): Promise<string[]> => {
			const lastKnown = (await findLastKnown?.()) ?? connection.lastKnown;
			const budget = { timeoutMs, signal: AbortSignal.timeout(timeoutMs) };
			return findKeyUrls({ ...connection, ...(lastKnown && { lastKnown }) }, access, budget);
		};
		return LiveKeys.openAt(await findUrls(), access, timeoutMs, findUrls);
	}

	/** Uses the first of the URLs that responds. */
	static async openAt(
		urls: readonly string[],
		access: Access,
		timeoutMs: number,
		findUrls?: FindUrls,
	): Promise<LiveKeys> {
		const sockets = new MemberSockets(urls, access, timeoutMs, findUrls);
		const { openEtcd3 } = await import('../etcd/client/etcd3.ts');
		const relay = await openRelay(() => sockets.open());
		return new LiveKeys(openEtcd3(relay, sockets), sockets, relay);
	}

	/** With a reason, the hosts of running watches are informed. */
	close(reason?: string): void {
		// The library would try to reconnect them forever.
		this.#watches.forEach(watch => watch.stop(reason));
		this.#client.close();
		this.#relay.close();
		this.#sockets.close();
	}

	/** Serializable, as all reads here but `values`: it works without quorum and causes no load on the other members. */
	async count(prefix: string): Promise<number> {
		return (await this.countAt(prefix)).count;
	}

	async countAt(prefix: string): Promise<{ readonly count: number; readonly revision: number }> {
		const { count, revision } = await this.#range(prefix, prefixRangeEnd(prefix), { count_only: true });
		return { count, revision };
	}

	/** The revision of the store. A user needs only the permission for this key. */
	async revisionAt(key: string): Promise<number> {
		const request = { key: bufferOf(key), count_only: true, serializable: true };
		const { header } = await this.#ask(() => this.#client.kv.range(request));
		return Number(header.revision);
	}

	/** Counts each folder, but reads only its first key. */
	async page(prefix: string, from = prefix, limit = 100): Promise<LiveKeyPage> {
		const rows: KeyTreeRow[] = [];
		const revisions = new Map<string, number>();
		const end = prefixRangeEnd(prefix);
		let at: string | undefined = from;
		while (at !== undefined && rows.length < limit) {
			const { keys, changedAt, more } = await this.#range(at, end, { keys_only: true, limit: batch });
			at = more ? `${keys.at(-1) ?? ''}\0` : undefined;
			for (const [index, key] of keys.entries()) {
				const slash = key.indexOf('/', prefix.length + 1);
				if (slash !== -1) {
					const folder = key.slice(0, slash + 1);
					rows.push({ kind: 'folder', name: folder, keys: await this.count(folder) });
					at = prefixRangeEnd(folder);
					break;
				}
				rows.push({ kind: 'key', name: key });
				revisions.set(key, changedAt[index] ?? 0);
			}
		}
		return { rows, revisions, next: at };
	}

	/** The first keys with a prefix, and the number of all of them. */
	async search(prefix: string, limit: number): Promise<{ readonly names: readonly string[]; readonly count: number }> {
		const { keys, count } = await this.#range(prefix, prefixRangeEnd(prefix), { keys_only: true, limit });
		return { names: keys, count };
	}

	/** All keys with a prefix and their number of writes, page by page. Pauses for as long as each request took. */
	async *all(signal: AbortSignal, prefix = ''): AsyncGenerator<{ readonly name: string; readonly version: number }[]> {
		const end = prefixRangeEnd(prefix);
		let from: string | undefined = prefix;
		while (from !== undefined) {
			const since = performance.now();
			const { keys, versions, more } = await this.#range(from, end, { keys_only: true, limit: largeBatch });
			yield keys.map((name, at) => ({ name, version: versions[at] ?? 0 }));
			from = more ? `${keys.at(-1) ?? ''}\0` : undefined;
			await sleep(from === undefined ? 0 : Math.max(shortestRestMs, performance.now() - since), signal);
			signal.throwIfAborted();
		}
	}

	async value(key: Uint8Array): Promise<LiveValue | undefined> {
		const request = { key: Buffer.from(key), serializable: true };
		const { kvs } = await this.#ask(() => this.#client.kv.range(request));
		return kvs[0] && valueOf(kvs[0]);
	}

	/** The keys from `start` to before `end` with their values, page by page. Linearizable, so it misses no write. */
	async *values(start: string, end: string, signal: AbortSignal): AsyncGenerator<LiveValue[]> {
		let limit = smallBatch;
		for (let from: string | undefined = start; from !== undefined;) {
			signal.throwIfAborted();
			const answer = await this.#readValues(from, end, limit);
			if (!answer) {
				limit = Math.ceil(limit / smallBatch);
				continue;
			}
			const { page, more }: ValuePage = answer;
			const last = page.at(-1);
			from = more && last ? `${mapKeyOf(last.key)}\0` : undefined;
			const bytes = page.reduce((sum, { value }) => sum + value.length, 0);
			limit = bytes < batchBytes ? Math.min(limit * 2, largeBatch) : Math.ceil(limit / 2);
			yield page;
		}
	}

	/** Undefined if the response is too large, because large values follow many small ones. */
	#readValues(start: string, end: string, limit: number): Promise<ValuePage | undefined> {
		return this.#ask(async () => {
			try {
				const { kvs, more } = await this.#client.kv.range({ key: bufferOf(start), range_end: bufferOf(end), limit });
				return { page: kvs.map(valueOf), more };
			} catch (error) {
				if (limit > 1 && /message larger than max/.test(messageOf(error))) {
					return undefined;
				}
				throw error;
			}
		});
	}

	async hasLease(id: string): Promise<boolean> {
		const { TTL } = await this.#ask(() => this.#client.leaseClient.leaseTimeToLive({ ID: String(leaseIdOf(id)) }));
		return Number(TTL) >= 0;
	}

	/** Reports each change of a key, or of all keys with a prefix, until `signal` aborts. Continues after a lost connection. */
	async watch(key: string, isPrefix: boolean, host: WatchHost, signal: AbortSignal): Promise<void> {
		const create = (): Watcher => {
			const builder = this.#client.watch().withPreviousKV();
			const range = { start: bufferOf(key), end: bufferOf(prefixRangeEnd(key)) };
			return (isPrefix ? builder.inRange(range) : builder.key(range.start)).watcher();
		};
		// The library would wait for the first connection without an end.
		await this.revisionAt(key);
		const inTime = AbortSignal.any([signal, AbortSignal.timeout(this.#sockets.timeoutMs)]);
		const watch = new KeyWatch(create, host, error => this.#sockets.failure?.message ?? error.message);
		const stop = (): void => {
			this.#watches.delete(watch);
			watch.stop();
		};
		this.#watches.add(watch);
		try {
			await this.#ask(() => orAborted(watch.started, inTime));
		} catch (error) {
			stop();
			throw error;
		}
		signal.addEventListener('abort', stop, { once: true });
	}

	async leases(): Promise<LiveLeases> {
		const { leaseClient } = this.#client;
		const all = await this.#ask(() => leaseClient.leaseLeases());
		const leases = await Promise.all(
			all.leases.slice(0, maxLeases).map(async ({ ID }): Promise<LiveLease> => {
				const { TTL, grantedTTL, keys } = await this.#ask(() => leaseClient.leaseTimeToLive({ ID, keys: true }));
				return { id: hexOf(ID), secondsLeft: Number(TTL), grantedSeconds: Number(grantedTTL), keys };
			}),
		);
		const ids = new Set(all.leases.map(({ ID }) => hexOf(ID)));
		return { count: all.leases.length, leases, locks: await this.#locksOf(leases, ids) };
	}

	/** Locks and elections of etcd's clients: keys that end with the ID of their lease. */
	#locksOf(leases: readonly LiveLease[], allIds: ReadonlySet<string>): Promise<LiveLock[]> {
		const names = leases.flatMap(({ id, keys }) =>
			keys.map(mapKeyOf).flatMap(key => (key.endsWith(`/${id}`) ? [key.slice(0, -id.length)] : [])),
		);
		return Promise.all(
			[...new Set(names)].map(async name => {
				const request = {
					key: bufferOf(name),
					range_end: bufferOf(prefixRangeEnd(name)),
					keys_only: true,
					serializable: true,
				};
				const { kvs } = await this.#ask(() => this.#client.kv.range(request));
				const waiting = kvs.map(valueOf).sort((a, b) => a.createRevision - b.createRevision);
				// etcd 3.7 returns no lease with `keys_only`.
				const ids = waiting.map(({ key }) => mapKeyOf(key).slice(name.length));
				return { name: name.slice(0, -1), leases: ids.filter(id => allIds.has(id)) };
			}),
		);
	}

	async accounts(): Promise<{ readonly users: readonly Account[]; readonly roles: readonly string[] }> {
		const { auth } = this.#client;
		const { users } = await this.#ask(() => auth.userList());
		const accounts: Account[] = [];
		for (const name of users) {
			accounts.push({ name, roles: (await this.#ask(() => auth.userGet({ name }))).roles });
		}
		return { users: accounts, roles: (await this.#ask(() => auth.roleList())).roles };
	}

	/** The ranges that the roles of a user may read. etcd tells every user its own. `end` is empty for a single key. */
	async readableRanges(user: string): Promise<{ readonly start: string; readonly end: string }[]> {
		const { auth } = this.#client;
		const { roles } = await this.#ask(() => auth.userGet({ name: user }));
		const answers = await Promise.all(roles.map(role => this.#ask(() => auth.roleGet({ role }))));
		return answers
			.flatMap(({ perm }) => perm)
			.filter(({ permType }) => String(permType).toUpperCase() !== 'WRITE')
			.map(({ key, range_end: end }) => ({ start: mapKeyOf(key), end: mapKeyOf(end) }));
	}

	async #range(start: string, end: string, how: Readonly<Record<string, unknown>>) {
		const request = { key: bufferOf(start), range_end: bufferOf(end), serializable: true, ...how };
		const { header, kvs, more, count } = await this.#ask(() => this.#client.kv.range(request));
		const keys = kvs.map(({ key }) => mapKeyOf(key));
		const versions = kvs.map(({ version }) => Number(version));
		const changedAt = kvs.map(pair => Number(pair.mod_revision));
		return { keys, versions, changedAt, more, count: Number(count), revision: Number(header.revision) };
	}

	/** Repeats a call at another member if its own one has stopped or hangs. All calls only read. */
	async #ask<T>(work: () => PromiseLike<T>): Promise<T> {
		const sockets = this.#sockets;
		const { url } = sockets;
		for (let isFirst = true; ; isFirst = false) {
			try {
				// Before the call, whose deadline would pass while the login waits for a member that hangs.
				await sockets.token();
				return await work();
			} catch (thrown) {
				const error = readGrpcError(thrown);
				const [isLate, isCut] = [error.code === grpcCodes.deadlineExceeded, error.code === grpcCodes.unavailable];
				const isLost = isLate || isCut || thrown === sockets.failure;
				// After a change of the member, the library refuses calls until it has connected again.
				const isWorthRepeating = (isCut && sockets.hasJustChanged) || (isLost && isFirst && (await sockets.leave(url)));
				if (!isWorthRepeating) {
					// The reason for a missing connection is more precise than that of the library.
					throw sockets.failure ?? (isLate ? deadlineError(sockets.timeoutMs, true) : errorOfCall(error));
				}
				await setTimeout(reconnectPauseMs);
			}
		}
	}
}

function readGrpcError(error: unknown): GrpcError {
	const [, code = '', message = messageOf(error)] = /\b(\d{1,2}) [A-Z_]{2,20}: (.*)/s.exec(messageOf(error)) ?? [];
	return new GrpcError(Number(code), message);
}

function valueOf(pair: IKeyValue): LiveValue {
	return {
		key: pair.key,
		value: pair.value,
		revision: Number(pair.mod_revision),
		createRevision: Number(pair.create_revision),
		version: Number(pair.version),
		...(pair.lease !== '0' && { lease: hexOf(pair.lease) }),
	};
}

function hexOf(id: string): string {
	return BigInt(id).toString(16);
}

/** The reverse of `hexOf`. A client can choose a negative ID. */
export function leaseIdOf(hexadecimal: string): bigint {
	return hexadecimal.startsWith('-') ? -BigInt(`0x${hexadecimal.slice(1)}`) : BigInt(`0x${hexadecimal}`);
}

function bufferOf(name: string): Buffer {
	// As the end of a range, a zero byte means all keys; a key cannot be empty.
	return Buffer.from(name === '' ? '\0' : name, 'latin1');
}

/** The first name after all names with this prefix; empty if there is none. */
export function prefixRangeEnd(prefix: string): string {
	const kept = prefix.replace(/\u00ff+$/, '');
	return kept === '' ? '' : kept.slice(0, -1) + String.fromCharCode(kept.charCodeAt(kept.length - 1) + 1);
}
