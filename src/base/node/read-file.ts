import { closeSync, constants, fstatSync, openSync, readSync, type Stats } from 'node:fs';
import { open, realpath, stat, type FileHandle } from 'node:fs/promises';
import { isAbsolute, relative, sep } from 'node:path';
import { addAbortSignal, Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatBytes } from '../bytes.ts';
import { ExpectedError } from '../errors.ts';
import { textOfFile } from '../file-text.ts';
import { t } from '../localize.ts';
import { orAborted } from '../or-aborted.ts';
import { detailsOf, reasonOf } from './errors.ts';
import { isPacked } from '../packed-form.ts';
import type { Packed } from './archive/walk.ts';

/** `code` is the error code of the operating system, such as `ENOENT`, or empty. */
export class ReadError extends ExpectedError {
	readonly code: string;
	constructor(path: string, cause: unknown) {
		super(t('Cannot read file {0}: {1}', path, reasonOf(cause)));
		this.code = detailsOf(cause).code;
	}
}

export interface ReadLimits {
	/** 64 MiB if not set. */
	readonly maxBytes?: number;
	/** The directory in which the file was found. The file must be regular and, with all links resolved, inside it. */
	readonly within?: string;
	/** Refuses pipes and devices. */
	readonly isRegular?: boolean;
	readonly signal?: AbortSignal;
}

export interface ReadFile {
	readonly bytes: Buffer;
	readonly stats: Stats;
}

const defaultMaxBytes = 64 * 1024 * 1024;
/** Long enough to enter a passphrase for the program that writes to a pipe, and for a slow network drive. */
const timeoutMs = 60_000;
const chunkBytes = 1024 * 1024;
/** For a pipe, which holds no more, and for the many small files in /proc, which tell no size. */
const unsizedBytes = 64 * 1024;
const headBytes = 8192;
/** Polling interval for a pipe without data. */
const pauseMs = 20;

/**
 * Reads a whole file. A file that the user named can be a link or a pipe; a file that was found must be regular and
 * inside its directory. Throws `ReadError`, also if the file is too large or the read times out.
 */
export async function readWithLimits(path: string, limits: ReadLimits = {}): Promise<ReadFile> {
	const deadline = AbortSignal.timeout(timeoutMs);
	const signal = limits.signal ? AbortSignal.any([deadline, limits.signal]) : deadline;
	try {
		// A read from a disconnected network drive never returns.
		return await orAborted(read(path, limits, signal), signal);
	} catch (error) {
		limits.signal?.throwIfAborted();
		const cause = deadline.aborted ? new Error(t('no response within {0} s', timeoutMs / 1000)) : error;
		throw cause instanceof ReadError ? cause : new ReadError(path, cause);
	}
}

/** `readWithLimits` and `textOfBytes`. */
export async function readText(path: string, limits?: ReadLimits): Promise<string> {
	return textOfBytes((await readWithLimits(path, limits)).bytes, path, limits);
}

/** The text of a file in any encoding, also packed, with LF as its line end. `maxBytes` counts the unpacked size. */
export async function textOfBytes(bytes: Uint8Array, path: string, limits: ReadLimits = {}): Promise<string> {
	if (!isPacked(bytes, path)) {
		return textOfFile(bytes);
	}
	const { onlyPackedText } = await import('./archive/packed-texts.ts');
	return onlyPackedText(bytes, path, { maxBytes: limits.maxBytes ?? defaultMaxBytes, signal: limits.signal });
}

/** `readText` for a file that means nothing if it is empty. */
export async function readDocument(path: string, limits?: ReadLimits): Promise<string> {
	const text = await readText(path, limits);
	if (!/\S/.test(text)) {
		throw new ExpectedError(t('{0} is empty.', path));
	}
	return text;
}

/** A file that the user named, for `walkPacked`. Opens it at the first read. */
export async function packedFile(path: string, signal?: AbortSignal): Promise<Packed & { readonly stats: Stats }> {
	const stats = await stat(path).catch((error: unknown) => Promise.reject(new ReadError(path, error)));
	async function* content(): AsyncGenerator<Uint8Array> {
		try {
			yield* streamFile(path, signal);
		} catch (error) {
			signal?.throwIfAborted();
			throw new ReadError(path, error);
		}
	}
	return { path, content: content(), size: stats.isFile() ? stats.size : undefined, stats };
}

/** `readText` for a file that may be missing. */
export async function readTextIfExists(path: string, limits?: ReadLimits): Promise<string | undefined> {
	try {
		return await readText(path, limits);
	} catch (error) {
		if (error instanceof ReadError && error.code === 'ENOENT') {
			return undefined;
		}
		throw error;
	}
}

/** The start of a regular file. Undefined for anything else, and for an unreadable file: a later read reports why. */
export function readHead(path: string, maxBytes: number = headBytes): Uint8Array | undefined {
	let file: number | undefined;
	try {
		file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
		const stats = fstatSync(file);
		const head = Buffer.alloc(Math.min(maxBytes, stats.size || headBytes));
		return stats.isFile() ? head.subarray(0, readSync(file, head, 0, head.length, 0)) : undefined;
	} catch (error) {
		if (error instanceof Error && 'code' in error) {
			return undefined;
		}
		throw error;
	} finally {
		if (file !== undefined) {
			closeSync(file);
		}
	}
}

async function read(path: string, limits: ReadLimits, signal: AbortSignal): Promise<ReadFile> {
	const { maxBytes = defaultMaxBytes, within, isRegular = within !== undefined } = limits;
	await using file = await openToRead(within === undefined ? path : await insidePath(path, within));
	const stats = await file.stat();
	if (isRegular && !stats.isFile()) {
		throw new Error(t('not a regular file'));
	}
	if (stats.isFile() && stats.size > maxBytes) {
		throw new Error(t('larger than {0}', formatBytes(maxBytes)));
	}
	return { bytes: await joined(chunksOf(file, stats, signal), maxBytes), stats };
}

async function joined(source: AsyncIterable<Buffer>, maxBytes: number): Promise<Buffer> {
	const chunks: Buffer[] = [];
	let total = 0;
	for await (const chunk of source) {
		total += chunk.length;
		if (total > maxBytes) {
			throw new Error(t('larger than {0}', formatBytes(maxBytes)));
		}
		chunks.push(chunk);
	}
	return Buffer.concat(chunks);
}

/** Reads standard input to its end. Throws `ReadError` after 64 MiB, or 60 s without data. */
export function readStandardInput(): Promise<Buffer> {
	return joined(streamStandardInput(), defaultMaxBytes).catch((error: unknown) => {
		throw new ReadError('<stdin>', error);
	});
}

/** Streams standard input of any size; fails after 60 s without data. */
export function streamStandardInput(): Readable {
	return withIdleLimit(signal => addAbortSignal(signal, process.stdin));
}

/** Streams a file of any size that the user named; fails after 60 s without data. */
export function streamFile(path: string, signal?: AbortSignal): Readable {
	return withIdleLimit(async function* (ended) {
		await using file = await openToRead(path);
		yield* chunksOf(file, await file.stat(), ended);
	}, signal);
}

function withIdleLimit(start: (ended: AbortSignal) => AsyncIterable<Buffer>, signal?: AbortSignal): Readable {
	const end = new AbortController();
	const chunks = start(end.signal)[Symbol.asyncIterator]();
	let timer: NodeJS.Timeout | undefined;
	return new Readable({
		highWaterMark: chunkBytes,
		signal,
		read() {
			timer = setTimeout(
				() =>
					this.destroy(Object.assign(new Error(t('no response within {0} s', timeoutMs / 1000)), { syscall: 'read' })),
				timeoutMs,
			);
			chunks
				.next()
				.finally(() => clearTimeout(timer))
				.then(
					({ done, value }) => this.push(done ? null : value),
					(error: Error) => this.destroy(error),
				);
		},
		destroy(error, done) {
			clearTimeout(timer);
			end.abort();
			// Closes the file. A read that hangs must not delay the error.
			void Promise.allSettled([chunks.return?.()]);
			done(error);
		},
	});
}

/** Without O_NONBLOCK, opening a pipe waits for its writer and keeps the process from exiting. */
function openToRead(path: string): Promise<FileHandle> {
	return open(path, constants.O_RDONLY | constants.O_NONBLOCK);
}

async function* chunksOf(file: FileHandle, stats: Stats, signal: AbortSignal | undefined): AsyncGenerator<Buffer> {
	// A pipe without a writer looks as if it had ended.
	for (let isPending = stats.isFIFO(); ;) {
		signal?.throwIfAborted();
		const buffer = Buffer.allocUnsafe(stats.size > 0 ? Math.min(stats.size + 1, chunkBytes) : unsizedBytes);
		const count = await readNow(file, buffer);
		if (count === 0 && !isPending) {
			return;
		}
		if (count === undefined || count === 0) {
			await sleep(pauseMs);
		} else {
			isPending = false;
			yield buffer.subarray(0, count);
		}
	}
}

/** Undefined if a pipe has no data yet. */
async function readNow(file: FileHandle, buffer: Buffer): Promise<number | undefined> {
	try {
		return (await file.read(buffer, 0, buffer.length, null)).bytesRead;
	} catch (error) {
		if (detailsOf(error).code === 'EAGAIN') {
			return undefined;
		}
		throw error;
	}
}

async function insidePath(path: string, folder: string): Promise<string> {
	const [target, root] = await Promise.all([realpath(path), realpath(folder)]);
	if (!isInside(target, root)) {
		throw new Error(t('it is a link to {0}, outside the directory', target));
	}
	return target;
}

/** Whether an absolute path is the folder or below it. */
export function isInside(path: string, folder: string): boolean {
	const fromFolder = relative(folder, path);
	return fromFolder !== '..' && !fromFolder.startsWith(`..${sep}`) && !isAbsolute(fromFolder);
}
