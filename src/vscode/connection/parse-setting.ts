import type { Connection } from '../../etcd/connection/connection.ts';
import { parseConnections } from '../../etcd/connection/connection-format.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';

/** Parses one entry of the setting; returns a sentence if it is invalid. */
export function parseSetting(entry: unknown, index: number): readonly Connection[] | string {
	try {
		return parseConnections([entry], t('Setting quorum.connections, entry {0}', index + 1));
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}
