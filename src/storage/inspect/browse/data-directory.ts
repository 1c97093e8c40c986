import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { findEtcdFiles } from '../../node/data-directory.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { messageOf } from '../../../base/errors.ts';
import { membersOf } from '../../format/cluster-buckets.ts';
import { parseWalName } from '../../format/wal/wal-log.ts';
import { t } from '../../../base/localize.ts';
import { Target } from '../target.ts';
import { storedMemberInWords } from './overview-lines.ts';

export interface OutlineFile {
	readonly path: string;
	readonly name: string;
	/** Description shown without opening the file. */
	readonly detail: string;
}

/** The files of a data directory, identified by name only. */
export interface DirectoryOutline {
	readonly database?: OutlineFile;
	readonly wal: readonly OutlineFile[];
	readonly snaps: readonly OutlineFile[];
	readonly leftovers: readonly OutlineFile[];
	/** Reasons why parts are not readable, one sentence each. */
	readonly unreadable: readonly string[];
}

export function outlineOf(path: string): DirectoryOutline {
	const { database, wal, snaps, leftovers, unreadable } = findEtcdFiles(path);
	return {
		...(database !== undefined && { database: fileOf(database) }),
		wal: wal.map(walFileOf),
		snaps: snaps.map(fileOf),
		leftovers: leftovers.map(fileOf),
		unreadable: unreadable.map(({ reason }) => reason),
	};
}

function fileOf(path: string): OutlineFile {
	return { path, name: basename(path), detail: sizeInWords(path) };
}

/** The size, or the reason why it cannot be read, such as a broken link. */
function sizeInWords(path: string): string {
	try {
		return formatBytes(statSync(path).size);
	} catch (error) {
		return messageOf(error);
	}
}

function walFileOf(path: string): OutlineFile {
	const file = fileOf(path);
	const first = parseWalName(file.name)?.firstIndex;
	return first === undefined ? file : { ...file, detail: t('{0}, from index {1}', file.detail, first) };
}

export function membersIn(path: string): string[] {
	const target = new Target(path);
	try {
		return Array.from(membersOf(target.database()), storedMemberInWords);
	} finally {
		target.close();
	}
}
