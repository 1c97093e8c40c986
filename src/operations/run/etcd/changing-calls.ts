import { encodeFields, type Message } from '../../../base/formats/protobuf.ts';
import { addressFolder, leaseFolder } from '../../api-server-keys.ts';
import type { EtcdCall } from '../../etcd-call.ts';
import { t } from '../../../base/localize.ts';
import type { Call } from '../../../etcd/client/calls.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import type { KeyRange, LoggedWrite } from '../../../storage/format/uncommitted-writes.ts';

/** Calls with a single request and response, unlike a snapshot stream or several resent writes. */
export type UnaryCall = Exclude<EtcdCall, { name: 'snapshot' | 'reapply' | 'snapshot-on-node' | 'verify-on-node' }>;
type KeyCall = Extract<EtcdCall, { name: 'put' | 'delete' }>;

const alarms = { NOSPACE: 1, CORRUPT: 2 } as const;
const deactivate = 2;
const downgrade = { validate: 0, cancel: 2 } as const;

/** With `snapshotPath`, these are all RPCs that are not on the read-only list. */
export const changingPaths = {
	put: '/etcdserverpb.KV/Txn',
	delete: '/etcdserverpb.KV/Txn',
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
} as const satisfies Record<UnaryCall['name'], string>;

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

/**
 * Conditions and change in one transaction, so that nothing can happen in between. An API server with its prefix inside
 * the range has changed keys of the range, and one above it has written its address or a Lease.
 */
function transactionOf(call: KeyCall): Uint8Array {
	const { key, revision, unless, readAt = revision } = call;
	const isPrefix = call.name === 'delete' && call.isPrefix;
	const range = isPrefix ? prefixEnd(key) : undefined;
	const isUnchanged =
		call.name === 'put'
			? encodeFields({ 1: equal, 2: modRevision, 3: key, 6: revision })
			: encodeFields({ 1: less, 2: modRevision, 3: key, 6: revision + 1, ...(range && { 64: range }) });
	// Field 6 keeps the lease of the key. etcd refuses it for a new key.
	const change =
		call.name === 'put'
			? { 2: encodeFields({ 1: key, 2: call.value, 6: revision > 0 }) }
			: { 3: encodeFields({ 1: key, ...(range && { 2: range }) }) };
	const areMissing = unless.map(prefix =>
		encodeFields({ 1: equal, 2: createRevision, 3: prefix, 5: 0, 64: prefixEnd(prefix) }),
	);
	const areNotRenewed = unless
		.map(addresses => addresses.slice(0, -addressFolder.length) + leaseFolder)
		.map(prefix => encodeFields({ 1: less, 2: modRevision, 3: prefix, 6: readAt + 1, 64: prefixEnd(prefix) }));
	return encodeFields({ 1: [isUnchanged, ...areMissing, ...areNotRenewed], 2: encodeFields(change) });
}

function demandSuccess(answer: Message): void {
	if (!answer.bool(2)) {
		throw new ProbeError(
			'etcd',
			t('Nothing was changed: the keys have changed since the plan was created, or an API server has started.'),
		);
	}
}

export const snapshotPath = '/etcdserverpb.Maintenance/Snapshot';

/** The request to send. `memberId` is the ID of a member that the call identifies by peer URL. */
export function changingCall(call: UnaryCall, memberId = ''): Call<void> {
	const read = call.name === 'put' || call.name === 'delete' ? demandSuccess : () => undefined;
	return { path: changingPaths[call.name], request: requestOf(call, memberId), read };
}

function requestOf(call: UnaryCall, memberId: string): Uint8Array {
	switch (call.name) {
		case 'put':
		case 'delete':
			return transactionOf(call);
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
