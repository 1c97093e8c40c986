import { encodeFields, type Message } from '../../../base/formats/protobuf.ts';
import { addressFolder, leaseFolder } from '../../api-server-keys.ts';
import type { EtcdCall, KeyCall } from '../../etcd-call.ts';
import { t } from '../../../base/localize.ts';
import type { Call } from '../../../etcd/client/calls.ts';
import { leaseIdOf } from '../../../keys/live-keys.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { KeyRange, LoggedWrite } from '../../../storage/format/uncommitted-writes.ts';
import type { ComparedKey } from '../keys/compare-kept.ts';

/** Calls with a single request and response, unlike a snapshot stream or several resent writes. */
export type UnaryCall = Exclude<
	EtcdCall,
	KeyCall | { name: 'snapshot' | 'reapply' | 'snapshot-on-node' | 'verify-on-node' }
>;

const alarms = { NOSPACE: 1, CORRUPT: 2 } as const;
const deactivate = 2;
const downgrade = { validate: 0, cancel: 2 } as const;

/** With `snapshotPath`, these are all RPCs that are not on the read-only list. */
export const changingPaths = {
	keys: '/etcdserverpb.KV/Txn',
	defragment: '/etcdserverpb.Maintenance/Defragment',
	compact: '/etcdserverpb.KV/Compact',
	disarm: '/etcdserverpb.Maintenance/Alarm',
	'member-add': '/etcdserverpb.Cluster/MemberAdd',
	'member-promote': '/etcdserverpb.Cluster/MemberPromote',
	'member-update': '/etcdserverpb.Cluster/MemberUpdate',
	'member-remove': '/etcdserverpb.Cluster/MemberRemove',
	'move-leader': '/etcdserverpb.Maintenance/MoveLeader',
	'downgrade-validate': '/etcdserverpb.Maintenance/Downgrade',
	'downgrade-cancel': '/etcdserverpb.Maintenance/Downgrade',
	// For the lock of a plan that changes members.
	'lease-grant': '/etcdserverpb.Lease/LeaseGrant',
	'lease-renew': '/etcdserverpb.Lease/LeaseKeepAlive',
	'lease-revoke': '/etcdserverpb.Lease/LeaseRevoke',
} as const satisfies Record<UnaryCall['name'] | 'keys' | `lease-${'grant' | 'renew' | 'revoke'}`, string>;

export function loggedCall({ kind, request, key }: LoggedWrite, revision: number): Call<void> {
	const read = () => undefined;
	if (kind === 'lease') {
		return { path: '/etcdserverpb.Lease/LeaseGrant', request, read };
	}
	if (!key) {
		return { path: `/etcdserverpb.KV/${kind === 'txn' ? 'Txn' : 'DeleteRange'}`, request, read };
	}
	const isUnchanged = encodeFields({ 1: less, 2: modRevision, 3: key, 6: revision + 1 });
	const operation = encodeFields({ [kind === 'put' ? 2 : 3]: request });
	return { path: '/etcdserverpb.KV/Txn', request: encodeFields({ 1: isUnchanged, 2: operation }), read };
}

/** Whether no key of the range has changed after the revision. The transaction has no operation. */
export function unchangedCall({ key, end }: KeyRange, revision: number): Call<boolean> {
	const isUnchanged = encodeFields({ 1: less, 2: modRevision, 3: key, 6: revision + 1, ...(end && { 64: end }) });
	return { path: '/etcdserverpb.KV/Txn', request: encodeFields({ 1: isUnchanged }), read: answer => answer.bool(2) };
}

/** Values of the protobuf enums in a transaction's comparison. */
const [equal, less, createRevision, modRevision] = [0, 2, 1, 2];

export class KeysChanged extends ProbeError {
	constructor() {
		super(
			'etcd',
			t('Nothing was changed: the keys have changed since the plan was created, or an API server has started.'),
		);
	}
}

export function putCall(call: Extract<KeyCall, { name: 'put' | 'put-secret' }>, value: Uint8Array): Call<number> {
	const { key, revision, unless, readAt = revision } = call;
	const isUnchanged = encodeFields({ 1: equal, 2: modRevision, 3: key, 6: revision });
	// Field 6 keeps the lease of the key. etcd refuses it for a new key.
	const put = encodeFields({ 2: encodeFields({ 1: key, 2: value, 6: revision > 0 }) });
	return transaction([isUnchanged, ...withoutApiServer(unless, readAt)], [put]);
}

export function deleteCall(call: Extract<KeyCall, { name: 'delete' }>): Call<number> {
	const { key, revision, unless, readAt = revision } = call;
	const range = call.isPrefix ? prefixEnd(key) : undefined;
	const isUnchanged = encodeFields({ 1: less, 2: modRevision, 3: key, 6: revision + 1, ...(range && { 64: range }) });
	const remove = encodeFields({ 3: encodeFields({ 1: key, ...(range && { 2: range }) }) });
	return transaction([isUnchanged, ...withoutApiServer(unless, readAt)], [remove]);
}

/** Gives each key its old value and lease, or deletes it if it had none. */
export function restoreCall(
	{ unless, readAt }: Extract<KeyCall, { name: 'undo' }>,
	keys: readonly ComparedKey[],
): Call<number> {
	const areUnchanged = keys.map(({ key, present }) =>
		encodeFields({ 1: equal, 2: modRevision, 3: key, 6: present?.revision ?? 0 }),
	);
	const operations = keys.map(({ key, oldValue, lease = '0' }) =>
		oldValue
			? encodeFields({ 2: encodeFields({ 1: key, 2: oldValue, 3: leaseIdOf(lease) }) })
			: encodeFields({ 3: encodeFields({ 1: key }) }),
	);
	return transaction([...areUnchanged, ...withoutApiServer(unless, readAt)], operations);
}

/**
 * An API server with its prefix inside the range has changed keys of the range, and one above it has written its address or a
 * Lease.
 */
function withoutApiServer(addressFolders: readonly string[], readAt: number): Uint8Array[] {
	const areMissing = addressFolders.map(prefix =>
		encodeFields({ 1: equal, 2: createRevision, 3: prefix, 5: 0, 64: prefixEnd(prefix) }),
	);
	const areNotRenewed = addressFolders
		.map(addresses => addresses.slice(0, -addressFolder.length) + leaseFolder)
		.map(prefix => encodeFields({ 1: less, 2: modRevision, 3: prefix, 6: readAt + 1, 64: prefixEnd(prefix) }));
	return [...areMissing, ...areNotRenewed];
}

/** Conditions and change in one transaction, so that nothing can happen in between. Its result is the new revision. */
function transaction(conditions: readonly Uint8Array[], operations: readonly Uint8Array[]): Call<number> {
	const read = (answer: Message): number => {
		if (!answer.bool(2)) {
			throw new KeysChanged();
		}
		return answer.message(1).int(3);
	};
	return { path: changingPaths.keys, request: encodeFields({ 1: conditions, 2: operations }), read };
}

export const snapshotPath = '/etcdserverpb.Maintenance/Snapshot';

/** The request to send. `memberId` is the ID of a member that the call identifies by peer URL. */
export function changingCall(call: UnaryCall, memberId = ''): Call<void> {
	return { path: changingPaths[call.name], request: requestOf(call, memberId), read: () => undefined };
}

function requestOf(call: UnaryCall, memberId: string): Uint8Array {
	switch (call.name) {
		case 'defragment':
			return encodeFields({});
		case 'compact':
			return encodeFields({ 1: call.revision, 2: call.physical });
		case 'disarm':
			return encodeFields({ 1: deactivate, 2: idOf(call.memberId), 3: alarms[call.alarm] });
		case 'member-add':
			return encodeFields({ 1: call.peerUrls, 2: call.isLearner });
		case 'member-promote':
			return encodeFields({ 1: idOf(memberId) });
		case 'member-update':
			return encodeFields({ 1: idOf(call.memberId), 2: call.peerUrls });
		case 'member-remove':
			return encodeFields({ 1: idOf(call.memberId) });
		case 'move-leader':
			return encodeFields({ 1: idOf(call.targetId) });
		case 'downgrade-validate':
			return encodeFields({ 1: downgrade.validate, 2: call.version });
		case 'downgrade-cancel':
			return encodeFields({ 1: downgrade.cancel });
	}
}

function idOf(hexadecimal: string): bigint {
	return BigInt(`0x${hexadecimal}`);
}

/** End of the range of all keys with this prefix. The last byte of UTF-8 text is never 255. */
function prefixEnd(prefix: string): Uint8Array {
	const bytes = new TextEncoder().encode(prefix);
	return bytes.with(-1, (bytes.at(-1) ?? 0) + 1);
}
