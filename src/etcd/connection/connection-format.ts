import * as v from 'valibot';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import {
	demandReadable,
	readStored,
	unreadableInWords,
	type StoredFields,
	type StoredFormat,
} from '../../base/stored-format.ts';
import { connectionOptions, connectionShape, type StoredConnection } from './connection-shape.ts';
import type { Connection } from './connection.ts';

const defaults: StoredFields = { skipVerify: false, access: 'read-only', isProduction: false };

/** One entry of `connections.json` or of the setting. Each has its own version, so that the file stays a list. */
export const connectionFormat: StoredFormat<StoredConnection> = {
	version: 1,
	schema: connectionShape,
	upgrade: withKnownOptions,
};

/** Users write these entries, too. Unknown fields must not reach a connection: `through` can start programs. */
function withKnownOptions({ name, endpoints = [], ...fields }: StoredFields): StoredFields {
	const known = Object.entries(connectionOptions).filter(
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
