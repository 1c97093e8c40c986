import type { Readable, Transform } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { isInside, ReadError, readHead, streamStandardInput, streamFile } from '../base/node/read-file.ts';
import { linesIn } from '../base/node/text-lines.ts';
import { unicodeOf } from '../base/text-encoding.ts';
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { standardInput } from './log-name.ts';

const bytesOfMagic = 16;
const gzipMagic = [0x1f, 0x8b];
const zstdMagic = [0x28, 0xb5, 0x2f, 0xfd];

/** Whether a path can be a log by its content: text, optionally compressed. */
export function hasLogContent(path: string): boolean {
	if (path === standardInput) {
		return true;
	}
	const head = readHead(path);
	return (
		head !== undefined &&
		head.length > 0 &&
		(beginsWith(head, gzipMagic) || beginsWith(head, zstdMagic) || unicodeOf(head).name !== 'utf-8' || isText(head))
	);
}

export function isEmpty(path: string): boolean {
	return readHead(path)?.length === 0;
}

/**
 * A log can contain zeros where the machine crashed before the data was written. A database starts with zeros, and
 * other binary files contain some in their first bytes.
 */
function isText(head: Uint8Array): boolean {
	return !head.subarray(0, bytesOfMagic).includes(0);
}

function beginsWith(head: Uint8Array, magic: readonly number[]): boolean {
	return magic.every((byte, at) => head[at] === byte);
}

/** The logs in a folder such as `/var/log/pods/…`; empty for a folder with etcd's own files. Throws `ReadError` for a log that is not a regular file in it. */
export function logsBelow(folder: string): string[] {
	if (readHead(folder) !== undefined || folder === standardInput) {
		return [];
	}
	try {
		const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
		const isOfEtcd = names.some(name => /(?:^|[/\\])(?:db|[^/\\]+\.wal)$/.test(name));
		return isOfEtcd
			? []
			: names
					.filter(name => /\.log(?:\.[\w.-]+)?$/.test(name))
					// Folders, and links to logs of deleted containers, have no lines.
					.filter(name => statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory() === false)
					.map(name => regularFileIn(folder, name))
					.sort();
	} catch (error) {
		if (error instanceof Error && 'code' in error && !(error instanceof ReadError)) {
			return [];
		}
		throw error;
	}
}

function regularFileIn(folder: string, name: string): string {
	const path = join(folder, name);
	if (!statSync(path).isFile()) {
		throw new ReadError(path, new Error(t('not a regular file')));
	}
	const target = realpathSync(path);
	if (!isInside(target, realpathSync(folder))) {
		throw new ReadError(
			path,
			new Error(t('it is a link to {0}, outside the directory. To read it, name the file itself.', target)),
		);
	}
	return path;
}

/** Reads a log in batches of lines, with limited memory. */
export async function* logLines(
	path: string,
	signal: AbortSignal,
	onRead: (bytes: number) => void,
): AsyncGenerator<readonly string[]> {
	const source = path === standardInput ? streamStandardInput() : streamFile(path, signal);
	const stop = () => source.destroy(new Error('aborted'));
	signal.addEventListener('abort', stop, { once: true });
	try {
		source.on('data', (chunk: Uint8Array) => onRead(chunk.length));
		const head = path === standardInput ? undefined : readHead(path);
		yield* linesIn(head ? unpacked(source, head) : source);
	} catch (error) {
		signal.throwIfAborted();
		throw new ExpectedError(t('Cannot read file {0}: {1}', path, messageOf(error)));
	} finally {
		signal.removeEventListener('abort', stop);
		source.destroy();
	}
}

function unpacked(source: Readable, head: Uint8Array): Readable {
	if (!beginsWith(head, gzipMagic) && !beginsWith(head, zstdMagic)) {
		return source;
	}
	const unpacking = beginsWith(head, gzipMagic) ? createGunzip() : createUnzstd();
	source.on('error', error => unpacking.destroy(error));
	return source.pipe(unpacking);
}

function createUnzstd(): Transform {
	const { createZstdDecompress } = process.getBuiltinModule('node:zlib');
	if (typeof createZstdDecompress !== 'function') {
		throw new ExpectedError(
			t('zstd needs Node.js 22.15 or later; this is {0}. Unpack the file with `zstd -d` first.', process.versions.node),
		);
	}
	return createZstdDecompress();
}
