import * as v from 'valibot';
import { flag, number, text, texts, type Infer } from '../base/schema.ts';

const alarm = v.picklist(['NOSPACE', 'CORRUPT']);

/** A member that is not yet added has no ID and is identified by its peer URL. */
export type MemberRef = Infer<typeof member>;
const member = v.union([v.object({ id: text }), v.object({ peerUrl: text })]);

const nodeFile = {
	/** In the container. */
	path: text,
	node: text,
	hostPath: text,
	/** The program in the pod that can read the file. */
	reader: v.picklist(['etcdctl', 'etcdutl']),
};

const withoutApiServer = {
	/** Nothing is changed if there are keys with one of these prefixes: those of running API servers. */
	unless: texts,
	/** The revision of the store when no API server ran. Nothing is changed if one has written a Lease since. */
	readAt: v.exactOptional(number),
};

const replacedKey = {
	key: text,
	/** The revision of the key that is replaced; 0 if it did not exist. */
	revision: number,
	...withoutApiServer,
};

/** The calls that change keys. Each saves the old values first. */
export type KeyCall = Extract<EtcdCall, { name: 'put' | 'put-secret' | 'delete' | 'undo' }>;

export function isKeyCall(call: EtcdCall): call is KeyCall {
	return ['put', 'put-secret', 'delete', 'undo'].includes(call.name);
}

/** Every call that changes a member or a cluster, or saves its data. The executor has one entry for each. */
export type EtcdCall = Infer<typeof etcdCallShape>;
export const etcdCallShape = v.variant('name', [
	v.object({
		name: v.literal('snapshot'),
		/** Destination file on this machine. */
		path: text,
	}),
	v.object({
		/** Saves a snapshot that stays on the node of the member's pod. */
		name: v.literal('snapshot-on-node'),
		...nodeFile,
		/** The precondition of the step reads the free space on the node. */
		isSpaceChecked: v.exactOptional(v.literal(true)),
	}),
	v.object({ name: v.literal('verify-on-node'), ...nodeFile }),
	v.object({
		/** Resends the writes in a WAL after a given entry. */
		name: v.literal('reapply'),
		/** A copy of a data directory on this machine. */
		path: text,
		after: number,
		/** Keys that changed after this revision are not overwritten. */
		revision: number,
	}),
	v.object({ name: v.literal('put'), value: text, ...replacedKey }),
	v.object({
		name: v.literal('put-secret'),
		/** It contains a secret, so a journal does not have it. */
		value: v.exactOptional(text),
		...replacedKey,
	}),
	v.object({
		name: v.literal('delete'),
		key: text,
		isPrefix: flag,
		/** No key that changed after this revision is deleted. */
		revision: number,
		...withoutApiServer,
	}),
	v.object({
		/** Writes the values that an earlier plan has kept. */
		name: v.literal('undo'),
		planId: text,
		/** The range of that plan. */
		key: text,
		isPrefix: flag,
		/** Also writes keys that were changed after that plan, or whose lease has expired. */
		isForced: flag,
		...withoutApiServer,
		/** No key that changed after this revision is overwritten. */
		readAt: number,
	}),
	v.object({ name: v.literal('defragment') }),
	v.object({
		name: v.literal('compact'),
		revision: number,
		/** Waits until the space is free within the database. */
		physical: flag,
	}),
	v.object({ name: v.literal('disarm'), memberId: text, alarm }),
	v.object({ name: v.literal('member-add'), peerUrls: texts, isLearner: flag }),
	v.object({ name: v.literal('member-promote'), member }),
	v.object({ name: v.literal('member-update'), memberId: text, peerUrls: texts }),
	v.object({ name: v.literal('member-remove'), memberId: text }),
	v.object({ name: v.literal('move-leader'), targetId: text }),
	/** Checks whether a downgrade is allowed. The same RPC also starts and cancels it. */
	v.object({ name: v.literal('downgrade-validate'), version: text }),
	v.object({ name: v.literal('downgrade-cancel') }),
]);

/** Read-only queries before and after a step. */
export type EtcdQuestion = Infer<typeof etcdQuestionShape>;
export const etcdQuestionShape = v.variant('name', [
	/** Every endpoint answers a linearizable read, and there are no errors except the expected alarms. */
	v.object({ name: v.literal('healthy'), despite: v.exactOptional(v.array(alarm)) }),
	/** The cluster has a leader, which is not the member at the endpoint. */
	v.object({ name: v.literal('not-leader') }),
	v.object({ name: v.literal('leader'), memberId: text }),
	v.object({ name: v.literal('compacted'), revision: number }),
	/** The alarm is not active, on any member or on the given one. */
	v.object({ name: v.literal('no-alarm'), alarm, memberId: v.exactOptional(text) }),
	v.object({ name: v.literal('member-listed'), member, isLearner: v.exactOptional(flag) }),
	v.object({ name: v.literal('member-gone'), memberId: text }),
	v.object({ name: v.literal('peer-urls'), memberId: text, peerUrls: texts }),
	/** The learner has applied at least this share of the leader's entries and, unless the share is 0, receives new ones. */
	v.object({
		name: v.literal('caught-up'),
		member,
		ratio: number,
		/** The learner itself must have responded. */
		isRead: v.exactOptional(flag),
	}),
	/** Without the member, enough voters can vote for a quorum. If it stays a member, the quorum does not shrink. */
	v.object({ name: v.literal('quorum-without'), memberId: text, staysMember: v.exactOptional(flag) }),
	/** The member at each endpoint has at least this quota. */
	v.object({ name: v.literal('quota-at-least'), bytes: number }),
	/** All endpoints have the same hash at the newest common revision. */
	v.object({ name: v.literal('same-data') }),
	/** The checks that guard plans find no difference between the endpoints. */
	v.object({ name: v.literal('one-history') }),
	/** The member serves a certificate that is valid and does not expire soon. */
	v.object({ name: v.literal('certificate-renewed') }),
	v.object({ name: v.literal('no-downgrade') }),
	/** The cluster has exactly these members. `leavingId` may be gone already. */
	v.object({
		name: v.literal('same-members'),
		members: v.array(v.object({ id: text, isLearner: flag, peerUrls: texts })),
		leavingId: v.exactOptional(text),
	}),
	/** The member does not take part in the quorum, or is gone. */
	v.object({ name: v.literal('not-voting'), memberId: text }),
	/** Each endpoint has reached this revision. */
	v.object({ name: v.literal('revision-at-least'), revision: number }),
	/** No voter at the endpoints is known to have a leader. */
	v.object({ name: v.literal('no-leader') }),
	/** No etcd responds at any of the endpoints. */
	v.object({ name: v.literal('silent') }),
]);
