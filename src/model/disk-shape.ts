import * as v from 'valibot';
import { flag, number, objectOf, text, texts } from '../base/schema.ts';
import type * as D from './disk-facts.ts';
import { member } from './shared-shape.ts';

type Unread = D.MemberDisk['unread'][number];
type Alarm = D.StoredDatabase['alarms'][number];
type Hash = NonNullable<D.StoredDatabase['hash']>;
type V2Member = D.V2Store['members'][number];

const part = v.picklist(['database', 'wal', 'snap']);
const voting = objectOf<D.Voting>()({ voters: texts, learners: texts });
const keyUses = v.array(objectOf<D.KeyUse>()({ key: text, revisions: number, bytes: number, liveBytes: number }));

const damage = objectOf<D.DiskDamage>()({
	part,
	file: text,
	offset: number,
	page: v.exactOptional(number),
	message: text,
	atEnd: v.exactOptional(v.literal(true)),
	isCut: v.exactOptional(v.literal(true)),
});

const database = objectOf<D.StoredDatabase>()({
	path: text,
	isAlone: flag,
	trailer: v.picklist(['right', 'wrong', 'none']),
	pageSize: number,
	txid: number,
	sizeBytes: number,
	inUseBytes: number,
	isFreelistSynced: flag,
	entries: number,
	revision: number,
	compactRevision: number,
	consistentIndex: v.exactOptional(number),
	term: v.exactOptional(number),
	confState: v.exactOptional(voting),
	storageVersion: v.exactOptional(text),
	clusterVersion: v.exactOptional(text),
	downgradeTarget: v.exactOptional(text),
	freedSecrets: v.exactOptional(texts),
	createdAt: v.exactOptional(text),
	members: v.array(member),
	removedMembers: texts,
	alarms: v.array(objectOf<Alarm>()({ memberId: text, alarm: text })),
	leases: number,
	auth: objectOf<D.StoredDatabase['auth']>()({
		enabled: flag,
		users: number,
		roles: number,
		revision: v.exactOptional(number),
	}),
	keySpace: objectOf<D.KeySpace>()({
		keys: number,
		revisions: number,
		bytes: number,
		liveBytes: number,
		hottest: keyUses,
		largest: keyUses,
	}),
	hash: v.exactOptional(objectOf<Hash>()({ hash: number, revision: number, compactRevision: number })),
});

const log = objectOf<D.StoredLog>()({
	firstIndex: v.exactOptional(number),
	lastIndex: v.exactOptional(number),
	lastTerm: v.exactOptional(number),
	term: v.exactOptional(number),
	commitIndex: v.exactOptional(number),
	vote: v.exactOptional(text),
	snapshotIndex: v.exactOptional(number),
	confState: v.exactOptional(voting),
	gapAfter: v.exactOptional(number),
	lastChangeIndex: v.exactOptional(number),
	uncommitted: objectOf<D.StoredLog['uncommitted']>()({
		count: number,
		kept: v.array(objectOf<D.UncommittedEntry>()({ index: number, term: number, request: text, keys: texts })),
	}),
});

const snap = objectOf<D.StoredSnap>()({
	index: number,
	term: number,
	confState: v.exactOptional(voting),
	v2: v.exactOptional(
		objectOf<D.V2Store>()({
			members: v.array(objectOf<V2Member>()({ id: text, isLearner: flag })),
			removedMembers: texts,
			keys: number,
			examples: texts,
		}),
	),
});

export const diskShape = objectOf<D.MemberDisk>()({
	document: text,
	memberId: v.exactOptional(text),
	clusterId: v.exactOptional(text),
	memberName: v.exactOptional(text),
	database: v.exactOptional(database),
	log: v.exactOptional(log),
	snap: v.exactOptional(snap),
	walFiles: number,
	snapFiles: number,
	leftovers: texts,
	damages: objectOf<D.DiskDamages>()({ count: number, kept: v.array(damage) }),
	unread: v.array(objectOf<Unread>()({ part, reason: text })),
	isMixed: flag,
});
