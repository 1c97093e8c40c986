import * as v from 'valibot';
import { flag, number, text, texts, type Infer } from '../base/schema.ts';
import { nodeSnapshotShape } from './shapes/node-snapshots.ts';
import { member } from './values.ts';
import { shownDistribution } from './log-facts.ts';

export type DiskPart = Infer<typeof part>;
const part = v.picklist(['database', 'wal', 'snap']);

/** Voters in the raft configuration; IDs in hexadecimal. */
export type Voting = Infer<typeof voting>;
const voting = v.object({ voters: texts, learners: texts });

export type KeyUse = Infer<typeof keyUse>;
const keyUse = v.object({
	/** Without unprintable characters. */
	key: text,
	revisions: number,
	bytes: number,
	liveBytes: number,
});

const keyUses = v.array(keyUse);

export type DiskDamage = Infer<typeof damage>;
const damage = v.object({
	part,
	file: text,
	offset: number,
	page: v.exactOptional(number),
	message: text,
	/** After the last complete record of the WAL. A crash leaves it, and etcd truncates it at startup. */
	atEnd: v.exactOptional(v.literal(true)),
	/** A crash does not leave damage like this: acknowledged entries can be missing, although etcd starts without an error. */
	isCut: v.exactOptional(v.literal(true)),
});

const keySpace = v.object({
	/** Keys that exist now. */
	keys: number,
	/** All stored revisions, including deletions. */
	revisions: number,
	bytes: number,
	liveBytes: number,
	/** Keys with the most revisions, most first. */
	hottest: keyUses,
	/** Largest keys, largest first. */
	largest: keyUses,
});

/** The keys of a database compared with those of another one, at the newest revision that both have. */
export type ContentComparison = Infer<typeof contentComparison>;
const contentComparison = v.object({
	/** The path of the other one. */
	document: text,
	revision: number,
	isSame: flag,
	/** One of them has compacted that revision, so only the keys that have not changed since were compared. */
	isPartial: v.exactOptional(flag),
});

export type StoredDatabase = Infer<typeof database>;
const database = v.object({
	path: text,
	/** The user named the file itself: a snapshot, or a database without its directory. */
	isAlone: flag,
	/** The SHA-256 that `etcdctl snapshot save` appends. */
	trailer: v.picklist(['right', 'wrong', 'none']),
	pageSize: number,
	txid: number,
	sizeBytes: number,
	/** Size of the referenced pages. */
	inUseBytes: number,
	isFreelistSynced: flag,
	/** In all buckets. */
	entries: number,
	revision: number,
	/** -1 before the first compaction. */
	compactRevision: number,
	/** Index of the last raft entry that was applied to the database. */
	consistentIndex: v.exactOptional(number),
	/** Term of that entry; etcd 3.5 and newer. */
	term: v.exactOptional(number),
	/** etcd 3.5 and newer. */
	confState: v.exactOptional(voting),
	/** etcd 3.6 and newer. */
	storageVersion: v.exactOptional(text),
	clusterVersion: v.exactOptional(text),
	downgradeTarget: v.exactOptional(text),
	/** Keys of deleted or replaced Secrets whose values are still in free pages. */
	freedSecrets: v.exactOptional(texts),
	/** When Kubernetes created the cluster: the timestamp of the namespace kube-system. */
	createdAt: v.exactOptional(text),
	/** Of K3s and RKE2: they show which server token decrypts the CAs. */
	tokenHashes: v.exactOptional(texts),
	/** The addresses of the API servers that had a lease in `masterleases`. */
	apiServers: v.exactOptional(texts),
	members: v.array(member),
	removedMembers: texts,
	alarms: v.array(v.object({ memberId: text, alarm: text })),
	leases: number,
	auth: v.object({
		enabled: flag,
		users: number,
		roles: number,
		revision: v.exactOptional(number),
	}),
	keySpace,
	/** HashKV at the newest revision that all given databases contain; missing if there is none. */
	hash: v.exactOptional(v.object({ hash: number, revision: number, compactRevision: number })),
	/** One for each other intact database that was read with it. */
	comparisons: v.exactOptional(v.array(contentComparison)),
});

/** The SQLite database of K3s or RKE2. On a host, only a few pages of the main file are read, so values can be missing. */
export type SqliteDatabase = Infer<typeof sqliteShape>;
export const sqliteShape = v.object({
	path: text,
	/** Without the WAL. */
	sizeBytes: number,
	freeBytes: v.exactOptional(number),
	/** Missing without a WAL. */
	walBytes: v.exactOptional(number),
	revision: v.exactOptional(number),
	/** -1 before the first compaction. */
	compactRevision: v.exactOptional(number),
});

const storedSqlite = v.object({
	...sqliteShape.entries,
	/** It is in WAL mode, and has no WAL. */
	lacksWal: flag,
	/** Its rollback journal has a transaction that is not committed. */
	hasOpenJournal: v.exactOptional(flag),
	/** SQLite overwrote pages while the structure was checked, so damages can be missing. */
	isMixed: flag,
	tokenHashes: v.exactOptional(texts),
	keySpace,
});

export type UncommittedEntry = Infer<typeof uncommittedEntry>;
const uncommittedEntry = v.object({
	index: number,
	term: number,
	/** `put`, `txn`, …; `unknown` when it cannot be decoded. */
	request: text,
	keys: texts,
});

export type StoredLog = Infer<typeof log>;
const log = v.object({
	firstIndex: v.exactOptional(number),
	lastIndex: v.exactOptional(number),
	lastTerm: v.exactOptional(number),
	/** The last HardState record: term, vote and commit index. */
	term: v.exactOptional(number),
	commitIndex: v.exactOptional(number),
	vote: v.exactOptional(text),
	/** Index of the last snapshot record. */
	snapshotIndex: v.exactOptional(number),
	confState: v.exactOptional(voting),
	/** Index of the entry after which one is missing. */
	gapAfter: v.exactOptional(number),
	/** Index of the last entry that changed the membership. */
	lastChangeIndex: v.exactOptional(number),
	/** Entries after commit index and consistent index: possibly acknowledged, but lost with a forced new cluster. */
	uncommitted: v.object({
		count: number,
		kept: v.array(uncommittedEntry),
	}),
});

/** The v2 store. It contains members and cluster version up to etcd 3.7; anything else is data of etcd 2. */
const v2Store = v.object({
	members: v.array(v.object({ id: text, isLearner: flag })),
	removedMembers: texts,
	/** Keys written by users of etcd 2. */
	keys: number,
	examples: texts,
});

export type StoredSnap = Infer<typeof snap>;
const snap = v.object({
	index: number,
	term: number,
	confState: v.exactOptional(voting),
	/** The v2 store in the file; undefined if it is empty or cannot be decoded. */
	v2: v.exactOptional(v2Store),
});

const diskDamages = v.object({
	count: number,
	/** The first ones. */
	kept: v.array(damage),
});

/** Content of the files of one member: a data directory, or a part of one. Plain JSON; missing data is undefined. */
export type MemberDisk = Infer<typeof diskShape>;
export const diskShape = v.object({
	/** The path as the user named it. */
	document: text,
	/** By its place, or by the configuration that K3s and RKE2 write beside the data. */
	distribution: v.exactOptional(shownDistribution),
	/** According to the WAL. */
	memberId: v.exactOptional(text),
	clusterId: v.exactOptional(text),
	/** According to its own database. */
	memberName: v.exactOptional(text),
	database: v.exactOptional(database),
	/** Instead of all files of etcd. */
	sqlite: v.exactOptional(storedSqlite),
	log: v.exactOptional(log),
	/** The newest valid `.snap` file. */
	snap: v.exactOptional(snap),
	walFiles: number,
	snapFiles: number,
	/** Files left by an interrupted or failed operation. */
	leftovers: texts,
	/** Saved by plans beside the folder `member`. Missing if there is none. */
	nodeSnapshots: v.exactOptional(v.array(nodeSnapshotShape)),
	damages: diskDamages,
	/** Existing parts that could not be read. */
	unread: v.array(v.object({ part, reason: text })),
	/** etcd wrote during the read, so parts can be from different points in time. */
	isMixed: flag,
});
