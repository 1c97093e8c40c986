import { Message } from '../../base/formats/protobuf.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { u64be, viewOf } from '../format/integers.ts';
import { decodeKeyValue } from '../format/key-value.ts';
import { leaseIdOf } from '../format/lease-id.ts';
import { revisionOf } from '../format/mvcc-revision.ts';
import { decodeText } from '../format/value-kind.ts';
import type { Entry } from '../format/bbolt/bbolt-bucket.ts';
import { yieldingBetween } from '../../base/node/yielding.ts';
import { bytesField, printable } from './printable.ts';
import type { InspectOptions, Row } from './subcommand.ts';
import type { Target } from './target.ts';

/** The entries of any bucket as stored, without passwords. */
export async function* bucketEntries(
	target: Target,
	options: InspectOptions,
	signal: AbortSignal,
): AsyncGenerator<Row> {
	const name = options.bucket ?? '';
	const database = target.database({ follow: true });
	if (!database.bucket(name)) {
		throw new ExpectedError(t('Bucket {0} not found.', name));
	}
	try {
		for await (const entry of yieldingBetween(database.entries(name, { reverse: options.reverse ?? false }), signal)) {
			yield name === 'authUsers' ? userRow(entry) : rowOf(entry, options.decode ? decoders[name] : undefined);
		}
	} finally {
		target.take(database);
	}
}

type Decode = (key: Uint8Array, value: Uint8Array) => Readonly<Record<string, string | number>>;

const numberOf: Decode = (_key, value) => (value.length === 8 ? { number: u64be(viewOf(value), 0) } : {});
const revision: Decode = (_key, value) => ({ revision: revisionOf(value)?.main ?? 0 });

/** Decoders for the buckets `meta` and `auth`, by key. */
const namedNumbers: Readonly<Record<string, Decode>> = {
	consistent_index: numberOf,
	term: numberOf,
	authRevision: numberOf,
	scheduledCompactRev: revision,
	finishedCompactRev: revision,
	authEnabled: (_key, value) => ({ enabled: value[0] ?? 0 }),
};

const byName: Decode = (key, value) => namedNumbers[decodeText(key) ?? '']?.(key, value) ?? {};

/** Decoders by bucket; other values are text. */
const decoders: Readonly<Record<string, Decode>> = {
	key: (key, value) => {
		const [at, pair] = [revisionOf(key), decodeKeyValue(value)];
		return {
			...(at && { main: at.main, sub: at.sub, tombstone: at.isTombstone ? 1 : 0 }),
			...(pair && { name: printable(pair.key), version: pair.version, valueBytes: pair.value.length }),
		};
	},
	lease: (_key, value) => {
		const message = Message.tryDecode(value);
		return message
			? { lease: leaseIdOf(message.id(1)), ttlSeconds: message.int(2), remainingSeconds: message.int(3) }
			: {};
	},
	alarm: key => {
		const message = Message.tryDecode(key);
		return message ? { member: message.id(1), alarm: message.int(2) } : {};
	},
	authRoles: (_key, value) => {
		const permissions = Message.tryDecode(value)?.messages(2) ?? [];
		return {
			permissions: permissions.map(each => `${printable(each.bytes(2))}-${printable(each.bytes(3))}`).join(' '),
		};
	},
	meta: byName,
	auth: byName,
};

function rowOf({ key, value }: Entry, decode?: Decode): Row {
	const decoded = decode?.(key, value);
	return {
		...(decoded && { decoded }),
		...bytesField('key', key),
		...bytesField('value', value),
		valueBytes: value.length,
		shownKey: printable(key),
		shownValue: decoded && Object.keys(decoded).length > 0 ? JSON.stringify(decoded) : printable(value),
	};
}

/** Omits field 2, the password hash, which allows guessing the password. */
function userRow({ key, value }: Entry): Row {
	const roles = Message.tryDecode(value)?.texts(3) ?? [];
	return {
		...bytesField('key', key),
		roles,
		valueBytes: value.length,
		shownKey: printable(key),
		shownValue: t('roles: {0}', roles.join(', ')),
	};
}
