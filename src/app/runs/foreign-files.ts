import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { createGunzip } from 'node:zlib';
import { formatBytes, GiB, MiB } from '../../base/bytes.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { textOfFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { readStandardInput, ReadError, readWithLimits, streamFile } from '../../base/node/read-file.ts';
import { filesOfTar } from '../../base/node/tar.ts';
import { mayBeForeign } from '../../etcd/import/read.ts';

export interface ForeignFile {
	/** As specified by the user. */
	readonly path: string;
	readonly text: string;
	/** Modification time in milliseconds since 1970: the files contain no time. */
	readonly writtenAt: number;
	/** Found in a folder or archive, so it can be a file of another type. */
	readonly isFound?: true;
}

/** Larger files in a support bundle are logs and databases. */
const largestFound = 16 * MiB;
/** Total limit for a folder or unpacked archive. Support bundles of large clusters contain several GiB of logs. */
const mostBytes = 4 * GiB;

/** Reads a file, standard input (`-`), or possible output of etcdctl or etcd-diagnosis in a folder or tar archive. */
export async function foreignFilesAt(path: string): Promise<ForeignFile[]> {
	try {
		if (path === '-') {
			return [{ path, text: textOfFile(await readStandardInput()), writtenAt: Date.now() }];
		}
		const about = await stat(path);
		if (!about.isDirectory() && /\.(?:zip|xz|bz2|zst|7z)$/i.test(path)) {
			throw new ExpectedError(t('Unpack {0} and import the folder. Quorum reads only tar and tar.gz archives.', path));
		}
		if (!about.isDirectory() && !/\.(?:tar|tgz|tar\.gz)$/i.test(path)) {
			const { bytes, stats } = await readWithLimits(path);
			return [{ path, text: textOfFile(bytes), writtenAt: Math.floor(stats.mtimeMs) }];
		}
		const found: ForeignFile[] = [];
		for await (const file of about.isDirectory() ? filesBelow(path) : filesInArchive(path)) {
			found.push(...(mayBeForeign(file.text) ? [file] : []));
		}
		if (found.length === 0) {
			throw new ExpectedError(t('it contains no output of etcdctl or etcd-diagnosis.'));
		}
		return found;
	} catch (error) {
		throw error instanceof ReadError ? error : new ExpectedError(t('Cannot read {0}: {1}', path, messageOf(error)));
	}
}

async function* filesBelow(folder: string): AsyncGenerator<ForeignFile> {
	let total = 0;
	for (const entry of await readdir(folder, { withFileTypes: true, recursive: true })) {
		const path = join(entry.parentPath, entry.name);
		const { size, mtimeMs } = entry.isFile() ? await stat(path) : { size: 0, mtimeMs: 0 };
		if (size > 0 && size <= largestFound) {
			total = counted(total + size);
			const { bytes } = await readWithLimits(path, { within: folder });
			yield { path, text: textOfFile(bytes), writtenAt: Math.floor(mtimeMs), isFound: true };
		}
	}
}

async function* filesInArchive(path: string): AsyncGenerator<ForeignFile> {
	const file = streamFile(path);
	const source = /gz$/i.test(path) ? file.pipe(createGunzip()) : file;
	file.on('error', error => source.destroy(error));
	for await (const { name, bytes, modifiedAt } of filesOfTar(limited(source), largestFound)) {
		yield { path: `${path}/${name}`, text: textOfFile(bytes), writtenAt: modifiedAt, isFound: true };
	}
}

async function* limited(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
	let bytes = 0;
	for await (const chunk of source) {
		bytes = counted(bytes + chunk.length);
		yield chunk;
	}
}

function counted(bytes: number): number {
	if (bytes > mostBytes) {
		throw new ExpectedError(t('it has more than {0}. Choose the folder with the etcd data.', formatBytes(mostBytes)));
	}
	return bytes;
}
