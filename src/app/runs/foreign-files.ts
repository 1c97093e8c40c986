import { basename } from 'node:path';
import { Readable } from 'node:stream';
import { formatBytes, MiB } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { textOfFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { PackedError } from '../../base/node/archive/member.ts';
import { leadsTo, packedPathOf } from '../../base/node/archive/unpacked-files.ts';
import { walkPacked, type Packed } from '../../base/node/archive/walk.ts';
import { packedFile, readStandardInput, ReadError } from '../../base/node/read-file.ts';
import { resolveLink, walkFolder } from '../../base/node/walk-folder.ts';
import { isText } from '../../base/packed-form.ts';
import { beginsLikeOutput, mayBeForeign } from '../../etcd/import/read.ts';
import { isLogName } from '../../logs/log-source.ts';
import { textWithin } from '../../base/node/archive/packed-texts.ts';

export interface ForeignFile {
	/** As specified by the user. */
	readonly path: string;
	readonly text: string;
	/** Modification time in milliseconds since 1970: the files contain no time. */
	readonly writtenAt: number;
	/** Found in a folder or archive, so it can be a file of another type. */
	readonly isFound?: true;
}

export interface ForeignFiles {
	readonly files: ForeignFile[];
	/** Why files that may be such output were not read. */
	readonly skipped: string[];
}

/** Larger files in a support bundle are logs and databases. */
const largestBytes = 64 * MiB;

/** Reads a file, standard input (`-`), or possible output of etcdctl or etcd-diagnosis in a folder or archive. */
export async function foreignFilesAt(path: string): Promise<ForeignFiles> {
	const found: ForeignFiles = { files: [], skipped: [] };
	if (path === '-') {
		await read({ path, content: Readable.from([await readStandardInput()]) }, { writtenAt: Date.now() }, found);
	} else {
		const { archive = path, inner = '' } = packedPathOf(path) ?? {};
		const file = await packedFile(archive);
		await (file.stats.isDirectory()
			? readFolder(path, found)
			: read(file, { inner, writtenAt: Math.floor(file.stats.mtimeMs) }, found));
	}
	if (found.files.length === 0) {
		const none = t('Cannot read {0}: {1}', path, t('it contains no output of etcdctl or etcd-diagnosis.'));
		throw new ExpectedError(found.skipped.join('\n') || none);
	}
	return found;
}

async function readFolder(folder: string, found: ForeignFiles): Promise<void> {
	for await (const { path, entry } of walkFolder(folder)) {
		if (entry.isSymbolicLink() && isNamedLikeOutput(path)) {
			const target = await resolveLink(path, folder);
			// The walk reaches a target in the folder by its own name.
			if (target && !target.isInside) {
				found.skipped.push(t('{0} is a link. To read it, name the file itself.', path));
			}
		} else if (entry.isFile() && !isPackedLog(path)) {
			try {
				const file = await packedFile(path);
				await read(file, { writtenAt: Math.floor(file.stats.mtimeMs), isFound: true }, found);
			} catch (error) {
				if (!(error instanceof PackedError || error instanceof ReadError)) {
					throw error;
				}
				found.skipped.push(...(isNamedLikeOutput(path) || isNamedLikeArchive(path) ? [error.message] : []));
			}
		}
	}
}

interface Reading {
	readonly writtenAt: number;
	readonly inner?: string;
	readonly isFound?: true;
}

async function read(packed: Packed, reading: Reading, { files, skipped }: ForeignFiles): Promise<void> {
	const { inner = '' } = reading;
	const others: string[] = [];
	await walkPacked(packed, {
		opens: name => leadsTo(inner)(name) && (name === inner || !isPackedLog(name)),
		skip({ name, message, link }) {
			const matters = isNamedLikeOutput(name) || (link === undefined && isNamedLikeArchive(name));
			const target = basename(link ?? '');
			others.push(message);
			skipped.push(...(matters && !files.some(each => basename(each.path) === target) ? [message] : []));
		},
		async visit(file) {
			const path = file.name === '' ? packed.path : `${packed.path}/${file.name}`;
			const isNamed = !reading.isFound && file.name === inner;
			const text = isNamed || isText(file.head) ? await textWithin(file, largestBytes) : '';
			const writtenAt = file.modifiedAt ?? reading.writtenAt;
			if (text === undefined) {
				const error = new PackedError(path, t('larger than {0}', formatBytes(largestBytes)));
				const head = textOfFile(file.head);
				if (isNamed) {
					throw error;
				}
				skipped.push(
					...(beginsLikeOutput(head) || (isNamedLikeOutput(path) && mayBeForeign(head)) ? [error.message] : []),
				);
			} else if (isNamed) {
				if (!/\S/.test(text)) {
					throw new ExpectedError(t('{0} is empty.', path));
				}
				files.push({ path, text, writtenAt });
			} else if (mayBeForeign(text) || beginsLikeOutput(text)) {
				files.push({ path, text, writtenAt, isFound: true });
			}
		},
	});
	// If nothing was found, any member that was not read can be the reason.
	if (!reading.isFound && files.length + skipped.length === 0) {
		skipped.push(...others.slice(0, 5));
	}
}

/** Rotated logs are most of a support bundle. */
function isPackedLog(name: string): boolean {
	return isLogName(name) && /\.(?:gz|zst|xz|bz2|lz4|zip)$/.test(name);
}

function isNamedLikeOutput(path: string): boolean {
	const name = basename(path);
	return /etcdctl|(?:endpoint|member|alarm)[-_ ]?(?:status|health|list)|hashkv|diagnos|^(?:etcd[-_]?)?(?:status|health|members?|alarms?|report)\.(?:json|txt|out)/i.test(
		name,
	);
}

function isNamedLikeArchive(path: string): boolean {
	return /\.(?:tar|t[gxb]z2?|zip|7z|rar)\b/i.test(basename(path));
}
