import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { t } from '../../base/localize.ts';
import { ByteSource } from '../../base/node/archive/byte-source.ts';
import { PackedError } from '../../base/node/archive/member.ts';
import { decompressed } from '../../base/node/archive/packed-texts.ts';
import { packedPathOf, unpackFiles, type UnpackedFiles } from '../../base/node/archive/unpacked-files.ts';
import { headBytes, type PlainFile } from '../../base/node/archive/walk.ts';
import { ReadError, readHead, streamFile } from '../../base/node/read-file.ts';
import { FolderError, resolveLink, walkFolder } from '../../base/node/walk-folder.ts';
import { finish } from '../../base/node/yielding.ts';
import { isPacked, isText } from '../../base/packed-form.ts';
import { standardInput } from '../../logs/log-name.ts';
import { hasLogContent, isLogName } from '../../logs/log-source.ts';
import { parseWalName } from '../../storage/format/wal/wal-log.ts';
import { isK3sFolder } from '../../storage/node/candidates.ts';
import { isOfEtcd, mayBeOfEtcd } from '../../storage/node/open-packed.ts';
import { findPlace, findPlaces, isUnwanted, withoutCopies, withPreviousRuns } from '../layouts/place-files.ts';
import type { Place } from '../layouts/place-files.ts';

export interface Reading {
	readonly signal: AbortSignal;
	readonly onRead?: ((bytes: number) => void) | undefined;
}

export interface ListedFile {
	/** Begins as the user named it, and can lead into an archive. */
	readonly path: string;
	readonly place: Place;
}

/** What is at one path. Unpacked files can be read until this is disposed. */
export interface Listed extends Disposable {
	readonly path: string;
	/** `other`: a database, or something that cannot be read. */
	readonly form: 'text' | 'folder' | 'archive' | 'other';
	readonly texts: readonly ListedFile[];
	/** In a folder, any of them makes it a data directory. */
	readonly etcdFiles: UnpackedFiles['files'];
	/** Why files that could change the result were not read. */
	readonly lost: readonly string[];
	/** The same for links. */
	readonly links: readonly string[];
	/** All members of an archive that were not read. */
	readonly skipped: UnpackedFiles['skipped'];
}

type Found = Omit<Listed, 'path' | 'texts'> & { readonly paths: readonly string[] };

const nothing = { paths: [], etcdFiles: [], lost: [], links: [], skipped: [], [Symbol.dispose]: () => undefined };

/** Finds the files in a folder or archive, and their places. Follows no link. */
export async function listFiles(path: string, reading: Reading): Promise<Listed> {
	const { paths, ...found } = await findFiles(path, reading);
	// The folder that the user named can be a part of a layout. Those above it cannot make it a bundle.
	const above = dirname(resolve(path));
	const nameOf = (file: string): string => relative(above, resolve(file)).replaceAll(sep, '/');
	const placeOf = findPlaces(found.form === 'text' ? [] : paths.map(nameOf));
	function* placing(): Generator<void, ListedFile[]> {
		const files: ListedFile[] = [];
		for (const file of paths) {
			const place = placeOf(nameOf(file));
			files.push({ path: file, place: place.layout ? place : findPlace(resolve(file).replaceAll(sep, '/')) });
			yield;
		}
		return withPreviousRuns(withoutCopies(files));
	}
	try {
		return { ...found, path, texts: await finish(placing(), reading.signal) };
	} catch (error) {
		found[Symbol.dispose]();
		throw error;
	}
}

async function findFiles(path: string, reading: Reading): Promise<Found> {
	const packed = path === standardInput ? undefined : packedPathOf(path);
	if (packed && (packed.inner !== '' || !(await isCompressedText(path, reading.signal)))) {
		return findInArchive(packed, reading, file => file.name === '' || isOfEtcd(file));
	}
	if (isTextFile(path)) {
		return { ...nothing, form: 'text', paths: [path] };
	}
	// The data directory of K3s also has manifests, and all files of all images.
	return readHead(path) === undefined && !isK3sFolder(path)
		? findInFolder(path, reading)
		: { ...nothing, form: 'other' };
}

/** False if the beginning cannot be read: unpacking reports why. */
async function isCompressedText(path: string, signal: AbortSignal): Promise<boolean> {
	using source = new ByteSource(decompressed(streamFile(path, signal), path));
	const head = await source.peek(headBytes);
	return head.length > 0 && isText(head);
}

async function findInArchive(
	packed: Parameters<typeof unpackFiles>[0],
	reading: Reading,
	isEtcdFile: (file: PlainFile) => boolean,
): Promise<Found> {
	const ofEtcd = new Set<string>();
	const wants = (file: PlainFile): boolean =>
		isEtcdFile(file)
			? ofEtcd.add(join(packed.archive, file.name)).size > 0
			: isText(file.head) && !isUnwanted(file.name);
	const unpacked = await unpackFiles(packed, wants, reading);
	const { files, skipped } = unpacked;
	// `/var/log/containers` has links to the logs in `/var/log/pods`.
	const isRead = (link: string): boolean =>
		basename(link) !== '' && files.some(({ path }) => path.endsWith(join(...link.split('/').slice(-3))));
	const lost = skipped.filter(each => (mayBeOfEtcd(each) || isLogName(each.name)) && !isUnwanted(each.name));
	return {
		form: 'archive',
		paths: files.flatMap(({ path }) => (ofEtcd.has(path) ? [] : [path])).sort(),
		etcdFiles: files.filter(({ path }) => ofEtcd.has(path)),
		lost: lost.filter(({ link }) => link === undefined).map(({ message }) => message),
		links: lost.filter(({ link }) => link !== undefined && !isRead(link)).map(({ message }) => message),
		skipped,
		[Symbol.dispose]: () => unpacked[Symbol.dispose](),
	};
}

async function findInFolder(folder: string, reading: Reading): Promise<Found> {
	const { signal } = reading;
	const [paths, lost, links, archives]: [string[], string[], string[], Found[]] = [[], [], [], []];
	const etcdFiles: UnpackedFiles['files'][number][] = [];
	const close = (): void => archives.forEach(each => each[Symbol.dispose]());
	const skips = (path: string): boolean => basename(path) === '.git' || isUnwanted(path.replaceAll(sep, '/'));
	try {
		for await (const { path, entry } of walkFolder(folder, { signal, skips })) {
			const { name } = entry;
			// The folder `member` can be a link to another disk.
			if (/^(?:db|state\.db|.+\.wal)$/.test(name) || (name === 'member' && entry.isSymbolicLink())) {
				etcdFiles.push({ path, pipeline: [] });
			} else if (!entry.isFile()) {
				links.push(...(isLogName(name) ? await whyNotFollowed(path, folder) : []));
			} else if (!isArchiveName(name)) {
				paths.push(path);
			} else {
				await findInNested(path, reading).then(
					found => archives.push(found),
					(error: unknown) => lost.push(messageOfUnread(error)),
				);
			}
		}
	} catch (error) {
		// The reader of etcd's files says why it cannot open the path.
		if (error instanceof FolderError && paths.length + archives.length === 0) {
			return { ...nothing, form: 'other' };
		}
		close();
		throw error;
	}
	return {
		form: 'folder',
		paths: [...paths, ...archives.flatMap(each => each.paths)],
		etcdFiles,
		lost: [...lost, ...archives.flatMap(each => each.lost)],
		links: [...links, ...archives.flatMap(each => each.links)],
		skipped: [],
		[Symbol.dispose]: close,
	};
}

function isArchiveName(name: string): boolean {
	return /\.(?:tar(?:\.\w+)?|t[gx]z|zip)(?:\.age)?$/i.test(name);
}

/** An archive in a folder is a bundle of one node. Snapshots in it stay packed. */
async function findInNested(archive: string, reading: Reading): Promise<Found> {
	const head = readHead(archive) ?? new Uint8Array();
	const isArchive = isPacked(head, archive);
	return isArchive ? findInArchive({ archive, inner: '' }, reading, () => false) : { ...nothing, form: 'other' };
}

/** One file that cannot be read does not cost the others. */
export function messageOfUnread(error: unknown): string {
	if (error instanceof PackedError || error instanceof ReadError) {
		return error.message;
	}
	throw error;
}

/** The walk reaches a target in the folder by its own name. Logs of deleted containers have none. */
async function whyNotFollowed(path: string, folder: string): Promise<string[]> {
	const target = await resolveLink(path, folder);
	if (target?.kind === 'other') {
		return [new ReadError(path, new Error(t('not a regular file'))).message];
	}
	if (target?.kind === 'file' && !target.isInside) {
		const reason = t('it is a link to {0}, outside the directory. To read it, name the file itself.', target.path);
		return [new ReadError(path, new Error(reason)).message];
	}
	return [];
}

/** A damaged file of etcd can look like text, so its name decides first. */
export function isTextFile(path: string): boolean {
	return !path.endsWith('.snap') && parseWalName(basename(path)) === undefined && hasLogContent(path);
}
