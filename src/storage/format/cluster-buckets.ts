import { Message } from '../../base/formats/protobuf.ts';
import type { Database } from './database.ts';
import { u64be, viewOf } from './integers.ts';
import { leaseIdOf } from './lease-id.ts';

const decoder = new TextDecoder();

export interface StoredMember {
	/** Hexadecimal. */
	readonly id: string;
	/** Empty until the member has started. */
	readonly name: string;
	readonly peerUrls: readonly string[];
	readonly clientUrls: readonly string[];
	readonly isLearner: boolean;
}

export function* membersOf(database: Database): Generator<StoredMember> {
	for (const { key, value } of database.entries('members')) {
		yield parseStoredMember(decoder.decode(key), decoder.decode(value));
	}
}

/** From a key and a value of the bucket `members`. */
export function parseStoredMember(id: string, value: string): StoredMember {
	const fields = parseObject(value);
	return {
		id,
		name: typeof fields['name'] === 'string' ? fields['name'] : '',
		peerUrls: textsOf(fields['peerURLs']),
		clientUrls: textsOf(fields['clientURLs']),
		isLearner: fields['isLearner'] === true,
	};
}

/** IDs of removed members, which can never rejoin. */
export function* removedMembersOf(database: Database): Generator<string> {
	for (const { key } of database.entries('members_removed')) {
		yield decoder.decode(key);
	}
}

export interface StoredAlarm {
	readonly memberId: string;
	readonly alarm: 'NONE' | 'NOSPACE' | 'CORRUPT' | 'unknown';
}

const alarms = ['NONE', 'NOSPACE', 'CORRUPT'] as const;

export function* storedAlarms(database: Database): Generator<StoredAlarm> {
	for (const { key } of database.entries('alarm')) {
		const message = Message.tryDecode(key);
		yield { memberId: message?.id(1) ?? '0', alarm: alarms[message?.int(2) ?? -1] ?? 'unknown' };
	}
}

export interface StoredCluster {
	readonly version?: string;
	readonly downgradeTo?: string;
}

export function clusterOf(database: Database): StoredCluster {
	let cluster: StoredCluster = {};
	for (const { key, value } of database.entries('cluster')) {
		const text = decoder.decode(value);
		const name = decoder.decode(key);
		if (name === 'clusterVersion') {
			cluster = { ...cluster, version: text };
		} else if (name === 'downgrade') {
			const fields = parseObject(text);
			const target = fields['target-version'];
			cluster =
				fields['enabled'] === true && typeof target === 'string' ? { ...cluster, downgradeTo: target } : cluster;
		}
	}
	return cluster;
}

export interface StoredLease {
	readonly id: string;
	readonly ttlSeconds: number;
	/** As of the last checkpoint; 0 if there was none. */
	readonly remainingSeconds: number;
}

export function* leasesOf(database: Database): Generator<StoredLease> {
	for (const { value } of database.entries('lease')) {
		const message = Message.tryDecode(value);
		if (message) {
			yield { id: leaseIdOf(message.id(1)), ttlSeconds: message.int(2), remainingSeconds: message.int(3) };
		}
	}
}

/** Never contains passwords or their hashes. */
export interface StoredAuth {
	readonly enabled: boolean;
	readonly revision?: number;
	readonly users: readonly { readonly name: string; readonly roles: readonly string[] }[];
	readonly roles: readonly string[];
}

export function authOf(database: Database): StoredAuth {
	const values = new Map(Array.from(database.entries('auth'), ({ key, value }) => [decoder.decode(key), value]));
	const revision = values.get('authRevision');
	return {
		enabled: values.get('authEnabled')?.[0] === 1,
		...(revision?.length === 8 && { revision: u64be(viewOf(revision), 0) }),
		users: Array.from(database.entries('authUsers'), ({ key, value }) => ({
			name: decoder.decode(key),
			roles: Message.tryDecode(value)?.texts(3) ?? [],
		})),
		roles: Array.from(database.entries('authRoles'), ({ key }) => decoder.decode(key)),
	};
}

function textsOf(value: unknown): string[] {
	return Array.isArray(value) ? value.filter(each => typeof each === 'string') : [];
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
	try {
		const value: unknown = JSON.parse(text);
		return typeof value === 'object' && value !== null ? { ...value } : {};
	} catch (error) {
		if (error instanceof SyntaxError) {
			return {};
		}
		throw error;
	}
}
