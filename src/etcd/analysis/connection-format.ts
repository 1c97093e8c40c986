import * as v from 'valibot';
import { flag, objectOf, text, texts } from '../../base/schema.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import {
	demandReadable,
	readStored,
	unreadableInWords,
	type StoredFields,
	type StoredFormat,
} from '../../base/stored-format.ts';
import type { CommandLineFields, Connection } from './connection.ts';

const options = {
	discoverySrv: v.exactOptional(text),
	metricsEndpoints: v.exactOptional(texts),
	caFile: v.exactOptional(text),
	certFile: v.exactOptional(text),
	keyFile: v.exactOptional(text),
	serverName: v.exactOptional(text),
	user: v.exactOptional(text),
	skipVerify: v.exactOptional(flag),
	discover: v.exactOptional(flag),
	paths: v.exactOptional(texts),
	access: v.exactOptional(v.picklist(['read-only', 'operations'])),
	isProduction: v.exactOptional(flag),
};

const defaults: StoredFields = { skipVerify: false, access: 'read-only', isProduction: false };

type StoredConnection = Omit<Connection, 'through' | 'lastKnown' | keyof CommandLineFields>;

/** One entry of `connections.json` or of the setting. Each has its own version, so that the file stays a list. */
export const connectionFormat: StoredFormat<StoredConnection> = {
	version: 1,
	schema: objectOf<StoredConnection>()({ name: v.pipe(text, v.nonEmpty()), endpoints: texts, ...options }),
	upgrade: withKnownOptions,
};

/** Users write these entries, too. Unknown fields must not reach a connection: `through` can start programs. */
function withKnownOptions({ name, endpoints = [], ...fields }: StoredFields): StoredFields {
	const known = Object.entries(options).filter(
		([key, schema]) => fields[key] !== defaults[key] && v.is(schema, fields[key]),
	);
	return { name, endpoints, ...Object.fromEntries(known.map(([key]) => [key, fields[key]])) };
}

/** Parses connections from a file or setting. Throws an error that names `where` and the invalid entry. */
export function parseConnections(value: unknown, where: string): Connection[] {
	if (!Array.isArray(value)) {
		const read = readStored(connectionFormat, value);
		throw new ExpectedError(
			'isNewer' in read ? unreadableInWords(where, read) : t('{0}: connections must be a list.', where),
		);
	}
	return value.map((entry: unknown, index) => parseConnection(entry, t('{0}, connection {1}', where, index + 1)));
}

function parseConnection(entry: unknown, where: string): Connection {
	const read = readStored(connectionFormat, entry);
	if ('problem' in read && !('format' in Object(entry))) {
		throw new ExpectedError(t('{0}: a connection must have a name and a list of endpoints.', where));
	}
	const connection = demandReadable(read, where);
	const secret = ['password', 'passphrase', 'token'].find(field => field in Object(entry));
	if (secret !== undefined) {
		throw new ExpectedError(
			t(
				'{0}: "{1}" must not be stored in a file. Quorum asks for it and keeps it in the secret storage.',
				where,
				secret,
			),
		);
	}
	return connection;
}
