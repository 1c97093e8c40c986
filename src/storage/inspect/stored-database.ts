import { basename } from 'node:path';
import { fastCrc32c } from '../node/digests.ts';
import type { KeyUse, StoredDatabase, Voting } from '../../model/disk-facts.ts';
import { Visited } from '../format/bbolt/bbolt-bucket.ts';
import { checkStructure } from '../format/bbolt/bbolt-check.ts';
import { storedAlarms, authOf, clusterOf, leasesOf, membersOf, removedMembersOf } from '../format/cluster-buckets.ts';
import { clusterCreatedAt } from '../format/cluster-created.ts';
import type { Database } from '../format/database.ts';
import { etcdStore } from '../format/etcd-store.ts';
import { freedSecrets } from '../format/freed-secrets.ts';
import { compactRevisionOf, hashKv } from '../format/hash-kv.ts';
import { keyStatistics, type KeyStatistics, type KeyTally } from '../format/key-statistics.ts';
import { bytesOf } from '../format/live-keys.ts';
import { metaOf, type ConfState } from '../format/meta-bucket.ts';
import { finish } from '../../base/node/yielding.ts';
import { newestStoredRevision } from '../format/stored-keys.ts';
import { trailerOf } from './hash.ts';
import { printable } from './printable.ts';
import { topKeys } from './top-keys.ts';
import type { Target } from './target.ts';

const topCount = 5;

export async function storedDatabase(target: Target, signal: AbortSignal): Promise<StoredDatabase> {
	const path = target.databasePath;
	const contents = await target.readDatabase(database => contentsOf(database, signal), { isEtcds: true });
	const isAlone = path === target.path && basename(path) !== 'db';
	return { ...contents, path, isAlone, trailer: await trailerOf(target, signal) };
}

async function contentsOf(database: Database, signal: AbortSignal) {
	const { pageSize, meta } = database.pages;
	const used = new Visited();
	const structure = await finish(checkStructure(database.pages, used), signal);
	const createdAt = clusterCreatedAt(database);
	const statistics = await finish(keyStatistics(etcdStore(database)), signal);
	return {
		...(createdAt !== undefined && { createdAt }),
		...placesOf(database),
		pageSize,
		txid: meta.txid,
		sizeBytes: database.sizeBytes,
		inUseBytes: structure.reachable * pageSize,
		isFreelistSynced: structure.isFreelistSynced,
		entries: structure.keys,
		...membershipOf(database),
		leases: Array.from(leasesOf(database)).length,
		auth: authTally(database),
		freedSecrets: await finish(freedSecrets(database, used), signal),
		...tokenHashesOf(statistics),
		...apiServersOf(statistics),
		keySpace: keySpaceOf(statistics),
	};
}

function placesOf(database: Database) {
	const { consistentIndex, term, confState, storageVersion } = metaOf(database);
	return {
		revision: newestStoredRevision(database),
		compactRevision: compactRevisionOf(database),
		...(consistentIndex !== undefined && { consistentIndex }),
		...(term !== undefined && { term }),
		...(confState && { confState: votingOf(confState) }),
		...(storageVersion !== undefined && { storageVersion }),
	};
}

function votingOf({ voters, learners }: ConfState): Voting {
	return { voters, learners };
}

function membershipOf(database: Database) {
	const { version, downgradeTo } = clusterOf(database);
	return {
		...(version !== undefined && { clusterVersion: version }),
		...(downgradeTo !== undefined && { downgradeTarget: downgradeTo }),
		members: [...membersOf(database)],
		removedMembers: [...removedMembersOf(database)],
		alarms: [...storedAlarms(database)],
	};
}

function authTally(database: Database): StoredDatabase['auth'] {
	const { enabled, users, roles, revision } = authOf(database);
	return { enabled, users: users.length, roles: roles.length, ...(revision !== undefined && { revision }) };
}

export function keySpaceOf(statistics: KeyStatistics): StoredDatabase['keySpace'] {
	const top = (sizeOf: (tally: KeyTally) => number): KeyUse[] =>
		topKeys(statistics, topCount, sizeOf).map(([name, tally]) => ({ key: printable(bytesOf(name)), ...tally }));
	return { ...statistics.total, hottest: top(tally => tally.revisions), largest: top(tally => tally.liveBytes) };
}

/**
 * K3s and RKE2 store their CAs in the key `/bootstrap/HASH`, encrypted with the server token. HASH is the first 12 hex digits of
 * the SHA-256 of the token's password. Old releases can leave several keys. Source: pkg/cluster/storage.go of K3s.
 */
export function tokenHashesOf({ keys }: KeyStatistics): Pick<StoredDatabase, 'tokenHashes'> {
	const tokenHashes: string[] = [];
	for (const [key, { liveBytes }] of keys) {
		if (liveBytes > 0 && /^\/bootstrap\/[\da-f]{12}$/.test(key)) {
			tokenHashes.push(key.slice(-12));
		}
	}
	return tokenHashes.length > 0 ? { tokenHashes } : {};
}

/** Far more than any cluster has. */
const maxApiServers = 100;

/** Each API server keeps the key `PREFIX/masterleases/ADDRESS`. Without quorum, it does not expire. */
export function apiServersOf({ keys }: KeyStatistics): Pick<StoredDatabase, 'apiServers'> {
	const apiServers: string[] = [];
	for (const [key, { liveBytes }] of keys) {
		const address = liveBytes > 0 ? /\/masterleases\/([\da-f.:]{2,45})$/i.exec(key)?.[1] : undefined;
		if (address !== undefined && apiServers.length < maxApiServers) {
			apiServers.push(address);
		}
	}
	return apiServers.length > 0 ? { apiServers } : {};
}

/** HashKV at a revision, as the member would report it. */
export async function storedHash(target: Target, revision: number, signal: AbortSignal) {
	return target.readDatabase(async database => finish(hashKv(database, await fastCrc32c(), revision), signal), {
		follow: true,
	});
}
