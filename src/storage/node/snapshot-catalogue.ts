import { createHash } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { allReadable, demandReadable, parseStored, withVersion, type OnUnreadable } from '../../base/stored-format.ts';
import { snapshotFormat } from '../analysis/snapshot-format.ts';
import { isOfOtherOrigin, type SnapshotRecord } from '../analysis/snapshot-record.ts';
import { readTextIfExists } from '../../base/node/read-file.ts';
import { ignoreMissing, writeOwnFile } from '../../base/node/write-file.ts';

/** A record, and whether its file is unchanged since it was verified. */
export interface Catalogued extends SnapshotRecord {
	/** `foreign`: an earlier version recorded the file of another cluster. `doubtful`: unchanged, but see `doubt`. */
	readonly state: 'good' | 'doubtful' | 'missing' | 'changed' | 'foreign';
}

/** Whether the file is as it was saved, whatever is known about its data. */
export function isUnchanged(known: Catalogued | undefined): known is Catalogued {
	return known?.state === 'good' || known?.state === 'doubtful';
}

/** Every verified snapshot, newest first. */
export async function readCatalogue(folder: string, onUnreadable?: OnUnreadable): Promise<Catalogued[]> {
	const names = await readdir(catalogueOf(folder)).catch(ignoreMissing);
	const paths = (names ?? []).filter(isRecordName).map(name => join(catalogueOf(folder), name));
	const records = await allReadable(paths.map(readRecord), onUnreadable);
	return records.sort((a, b) => b.takenAt - a.takenAt);
}

/** Adds a snapshot to the catalog. The caller must have verified the whole file. */
export async function addToCatalogue(folder: string, record: SnapshotRecord): Promise<void> {
	const path = recordPath(folder, record.path);
	// Throws if an unreadable record would be overwritten.
	await readRecord(path);
	await writeOwnFile(path, `${JSON.stringify(withVersion(snapshotFormat, record), undefined, '\t')}\n`);
}

/** Removes the snapshot before its record, so that an interruption leaves a record without a file, which is detected. */
export async function removeFromCatalogue(folder: string, { path }: SnapshotRecord): Promise<void> {
	await rm(path, { force: true });
	await rm(recordPath(folder, path), { force: true });
}

/** Throws only if the record of this snapshot is unreadable. */
export async function findInCatalogue(folder: string, path: string): Promise<Catalogued | undefined> {
	const record = await readRecord(recordPath(folder, path));
	// A record whose path was edited has another name.
	const candidates = record ? [record] : await readCatalogue(folder, () => undefined);
	return candidates.find(each => each.path === resolve(path));
}

/** The catalog is in the folder of the snapshots. */
function catalogueOf(folder: string): string {
	return join(folder, 'catalogue');
}

function recordPath(folder: string, path: string): string {
	const name = createHash('sha256').update(resolve(path)).digest('hex').slice(0, 16);
	return join(catalogueOf(folder), `${name}.json`);
}

function isRecordName(name: string): boolean {
	return /^[0-9a-f]{16}\.json$/.test(name);
}

async function readRecord(path: string): Promise<Catalogued | undefined> {
	const text = await readTextIfExists(path);
	if (text === undefined) {
		return undefined;
	}
	const record = demandReadable(parseStored(snapshotFormat, text), path);
	try {
		return { ...record, state: await stateOf(record) };
	} catch (error) {
		throw new ExpectedError(t('Cannot read snapshot record {0}: {1}', path, messageOf(error)));
	}
}

async function stateOf(record: SnapshotRecord): Promise<Catalogued['state']> {
	const { path, sizeBytes, verifiedAt } = record;
	if (isOfOtherOrigin(record)) {
		return 'foreign';
	}
	const found = await stat(path).catch(ignoreMissing);
	if (!found) {
		return 'missing';
	}
	// File timestamps have a higher resolution than JavaScript's.
	if (found.size !== sizeBytes || Math.floor(found.mtimeMs) > verifiedAt) {
		return 'changed';
	}
	return record.doubt === undefined ? 'good' : 'doubtful';
}
