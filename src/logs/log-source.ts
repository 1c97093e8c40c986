import { join } from 'node:path';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { textOfFile } from '../base/file-text.ts';
import { t } from '../base/localize.ts';
import { decompressed } from '../base/node/archive/packed-texts.ts';
import { ByteSource } from '../base/node/archive/byte-source.ts';
import { packedPathOf, storedPathOf, unpackFiles, type UnpackedFiles } from '../base/node/archive/unpacked-files.ts';
import { headBytes, type PlainFile, type Walk } from '../base/node/archive/walk.ts';
import { ReadError, readHead, streamStandardInput, streamFile } from '../base/node/read-file.ts';
import { linesIn } from '../base/node/text-lines.ts';
import { FolderError, resolveLink, walkFolder } from '../base/node/walk-folder.ts';
import { isText, packingOf } from '../base/packed-form.ts';
import { parseLogLine } from './log-line.ts';
import { standardInput } from './log-name.ts';
import { withoutCopies } from './pod-log-path.ts';

/** Whether a path can be a log by its content: text, or compressed and not unpacked by `unpackLogs`. */
export function hasLogContent(path: string): boolean {
	if (path === standardInput) {
		return true;
	}
	const head = readHead(storedPathOf(path));
	return head !== undefined && head.length > 0 && (packingOf(head) !== undefined || isText(head));
}

export function isEmpty(path: string): boolean {
	return readHead(storedPathOf(path))?.length === 0;
}

/** Also the names after a rotation. */
export function isLogName(name: string): boolean {
	return /\.log(?:[.-][\w.-]+)?$/.test(name);
}

export interface UnpackedLogs extends UnpackedFiles {
	/** Paths of the logs, by name or content. */
	readonly logs: readonly string[];
	/** Paths of all texts. */
	readonly texts: readonly string[];
	/** The files that `isOther` selected. */
	readonly others: UnpackedFiles['files'];
}

/** Undefined if `logLines` can read the path as it is: it is not packed, or only a compressed text. */
export async function unpackLogs(
	path: string,
	options: Pick<Walk, 'signal' | 'onRead'>,
	isOther: (file: PlainFile) => boolean = () => false,
): Promise<UnpackedLogs | undefined> {
	const packed = path === standardInput ? undefined : packedPathOf(path);
	if (!packed || (packed.inner === '' && (await isCompressedText(path, options.signal)))) {
		return undefined;
	}
	const kinds = new Map<string, 'log' | 'text' | 'other'>();
	const wants = (file: PlainFile): boolean => {
		const kind = isOther(file) ? 'other' : !isText(file.head) ? undefined : isLog(file) ? 'log' : 'text';
		return kind !== undefined && kinds.set(join(packed.archive, file.name), kind).size > 0;
	};
	const unpacked = await unpackFiles(packed, wants, options);
	const { log = [], text = [], other = [] } = Object.groupBy(unpacked.files, each => kinds.get(each.path) ?? 'text');
	const pathsOf = (files: UnpackedFiles['files']): string[] => files.map(each => each.path).sort();
	return { ...unpacked, logs: withoutCopies(pathsOf(log)), texts: pathsOf([...log, ...text]), others: other };
}

function isLog({ name, head }: PlainFile): boolean {
	const lines = textOfFile(head).split('\n').slice(0, 5);
	return isLogName(name) || lines.some(line => parseLogLine(line) !== undefined);
}

/** False if the beginning cannot be read: unpacking reports why. */
async function isCompressedText(path: string, signal: AbortSignal | undefined): Promise<boolean> {
	using source = new ByteSource(decompressed(streamFile(path, signal), path));
	const head = await source.peek(headBytes);
	return head.length > 0 && isText(head);
}

/** The logs in a folder such as `/var/log/pods/…`; empty for a folder with etcd's own files. Throws `ReadError` for a log that is not a regular file in it. */
export async function logsBelow(folder: string, signal: AbortSignal): Promise<string[]> {
	if (readHead(folder) !== undefined || folder === standardInput) {
		return [];
	}
	const [files, links]: [string[], string[]] = [[], []];
	try {
		for await (const { path, entry } of walkFolder(folder, { signal })) {
			// The folder `member` can be a link to another disk.
			if (/^(?:db|.+\.wal)$/.test(entry.name) || (entry.name === 'member' && entry.isSymbolicLink())) {
				return [];
			}
			if (isLogName(entry.name)) {
				(entry.isSymbolicLink() ? links : files).push(path);
			}
		}
	} catch (error) {
		// The caller opens the path itself, and reports why it cannot.
		if (error instanceof FolderError) {
			return [];
		}
		throw error;
	}
	// Of several paths to one file, the last remains: its own.
	const named = withoutCopies([...links, ...files]);
	const byFile = new Map(await Promise.all(named.map(async path => [await findFile(path, folder), path] as const)));
	byFile.delete(undefined);
	return [...byFile.values()].sort();
}

/** Undefined for links to folders, and to logs of deleted containers. */
async function findFile(path: string, folder: string): Promise<string | undefined> {
	const target = await resolveLink(path, folder);
	if (target?.kind === 'other') {
		throw new ReadError(path, new Error(t('not a regular file')));
	}
	if (target?.kind === 'file' && !target.isInside) {
		throw new ReadError(
			path,
			new Error(t('it is a link to {0}, outside the directory. To read it, name the file itself.', target.path)),
		);
	}
	return target?.kind === 'file' ? target.path : undefined;
}

/** Reads a log in batches of lines, with limited memory. */
export async function* logLines(
	path: string,
	signal: AbortSignal,
	onRead: (bytes: number) => void,
): AsyncGenerator<readonly string[]> {
	const source = path === standardInput ? streamStandardInput() : streamFile(storedPathOf(path), signal);
	const stop = () => source.destroy(new Error('aborted'));
	signal.addEventListener('abort', stop, { once: true });
	async function* counted(): AsyncGenerator<Uint8Array> {
		for await (const chunk of source) {
			onRead(chunk.length);
			yield chunk;
		}
	}
	try {
		yield* linesIn(decompressed(counted(), path));
	} catch (error) {
		signal.throwIfAborted();
		throw error instanceof ExpectedError
			? error
			: new ExpectedError(t('Cannot read file {0}: {1}', path, messageOf(error)));
	} finally {
		signal.removeEventListener('abort', stop);
		source.destroy();
	}
}
