import type { Alarm, Authentication, DataHash, Member, MemberList, Status } from '../../model/facts.ts';
import { type Message, encodeFields } from '../../base/formats/protobuf.ts';

/** A gRPC call: path, request and decoder of the answer. */
export interface Call<T> {
	readonly path: string;
	readonly request: Uint8Array;
	read(answer: Message): T;
}

interface KeyPage {
	readonly pairs: readonly { readonly key: Uint8Array; readonly changedAt: number }[];
	readonly hasMore: boolean;
	/** Of all keys from the first one. */
	readonly count: number;
}

/** Below the number of fields that a response may have. */
const pageKeys = 1900;

/** As `range_end`: all keys from the first one. */
const toTheEnd = Uint8Array.of(0);

/**
 * All calls of the diagnosis. None changes data: this table is the allow-list for the read-only guarantee.
 * `Authenticate` requests a token, `Alarm` uses the action GET; both go through raft. So does `AuthStatus`, so only
 * `authStatuses` sends it.
 */
export const calls = {
	status: { path: '/etcdserverpb.Maintenance/Status', request: encodeFields({}), read: readStatus },
	memberList: { path: '/etcdserverpb.Cluster/MemberList', request: encodeFields({}), read: readMemberList },
	alarms: { path: '/etcdserverpb.Maintenance/Alarm', request: encodeFields({}), read: readAlarms },
	hashKv: (revision: number): Call<DataHash> => ({
		path: '/etcdserverpb.Maintenance/HashKV',
		request: encodeFields({ 1: revision }),
		read: answer => readHash(answer, revision),
	}),
	/** The key `health` does not have to exist; no value is requested. */
	read: (serializable: boolean): Call<void> => ({
		path: '/etcdserverpb.KV/Range',
		request: encodeFields({ 1: 'health', 7: serializable, 8: true }),
		read: () => undefined,
	}),
	/** Tests whether a revision can still be read; etcd returns an error if it is compacted. */
	readAt: (revision: number): Call<void> => ({
		path: '/etcdserverpb.KV/Range',
		request: encodeFields({ 1: 'health', 4: revision, 7: true, 8: true }),
		read: () => undefined,
	}),
	/** The number of all keys at a revision. */
	countAt: (revision: number): Call<number> => ({
		path: '/etcdserverpb.KV/Range',
		request: encodeFields({ 1: Uint8Array.of(0), 2: toTheEnd, 4: revision, 7: true, 9: true }),
		read: answer => answer.int(4),
	}),
	/** The names of keys, for a plan that finds different data. Serializable, so that a member without quorum responds. */
	keysFrom: (revision: number, from: Uint8Array): Call<KeyPage> => ({
		path: '/etcdserverpb.KV/Range',
		request: encodeFields({ 1: from, 2: toTheEnd, 3: pageKeys, 4: revision, 7: true, 8: true }),
		read: answer => ({
			pairs: answer.messages(2).map(pair => ({ key: pair.bytes(1), changedAt: pair.int(3) })),
			hasMore: answer.bool(3),
			count: answer.int(4),
		}),
	}),
	/** The time when Kubernetes created it distinguishes clusters with the same ID. The only value that is requested unasked. */
	firstNamespace: valueCall('/registry/namespaces/kube-system'),
	/** For a key that the user wants to see. */
	value: valueCall,
	/** Linearizable; `memberList` returns what one member knows. */
	memberListNow: {
		path: '/etcdserverpb.Cluster/MemberList',
		request: encodeFields({ 1: true }),
		read: readMemberList,
	},
	authStatus: { path: '/etcdserverpb.Auth/AuthStatus', request: encodeFields({}), read: readAuthStatus },
	authenticate: (user: string, password: string): Call<string> => ({
		path: '/etcdserverpb.Auth/Authenticate',
		request: encodeFields({ 1: user, 2: password }),
		read: answer => answer.text(2),
	}),
} satisfies Record<string, Call<unknown> | ((...args: never[]) => Call<unknown>)>;

function readStatus(answer: Message): Status {
	const header = answer.message(1);
	if (header.id(2) === '0') {
		throw new RangeError('a status of no member');
	}
	const version = answer.text(2);
	const quota = answer.int(12);
	return {
		clusterId: header.id(1),
		memberId: header.id(2),
		revision: header.int(3),
		version,
		dbSizeBytes: answer.int(3),
		leaderId: answer.id(4),
		raftIndex: answer.int(5),
		raftTerm: answer.int(6),
		raftAppliedIndex: answer.int(7),
		errors: answer.texts(8),
		dbSizeInUseBytes: answer.int(9),
		isLearner: answer.bool(10),
		...(answer.text(11) !== '' && { storageVersion: answer.text(11) }),
		...(quota > 0 && !/^3\.6\.[0-5]$/.test(version) && { quotaBytes: quota }),
		...(answer.message(13).bool(1) && { downgradeTarget: answer.message(13).text(2) }),
	};
}

function readMemberList(answer: Message): MemberList {
	return {
		clusterId: answer.message(1).id(1),
		members: answer.messages(2).map((member): Member => ({
			id: member.id(1),
			name: member.text(2),
			peerUrls: member.texts(3),
			clientUrls: member.texts(4),
			isLearner: member.bool(5),
		})),
	};
}

function readAlarms(answer: Message): Alarm[] {
	const kinds: Readonly<Record<number, Alarm['alarm']>> = { 1: 'NOSPACE', 2: 'CORRUPT' };
	return answer.messages(2).flatMap(member => {
		const alarm = kinds[member.int(2)];
		return alarm ? [{ memberId: member.id(1), alarm }] : [];
	});
}

function readHash(answer: Message, hashRevision: number): DataHash {
	return {
		hash: answer.int(2),
		hashRevision,
		compactRevision: answer.int(3),
		revision: answer.message(1).int(3),
	};
}

function readAuthStatus(answer: Message): Authentication {
	return { enabled: answer.bool(2), authRevision: answer.int(3) };
}

/** A key at the present revision of one member. Only `revision` is set if the key does not exist. */
export interface SeenValue {
	readonly revision: number;
	readonly value: Uint8Array | undefined;
	readonly changedAt?: number | undefined;
}

function valueCall(key: string): Call<SeenValue> {
	return {
		path: '/etcdserverpb.KV/Range',
		request: encodeFields({ 1: key, 7: true }),
		read: answer => {
			const [pair] = answer.messages(2);
			return { revision: answer.message(1).int(3), value: pair?.bytes(5), changedAt: pair?.int(3) };
		},
	};
}
