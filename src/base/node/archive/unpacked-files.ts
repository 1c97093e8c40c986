import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isPacked } from '../../packed-form.ts';
import { detailsOf } from '../errors.ts';
import { PrivateFolder } from '../private-folder.ts';
import { isInside, packedFile, readHead } from '../read-file.ts';
import { walkPacked, type PlainFile, type Skipped, type Walk } from './walk.ts';

/**
 * Files that were unpacked for random access. They keep paths such as `backup.tar.gz/member/snap/db`, so that no message
 * or plan names a temporary folder, and each path can be given to a later command.
 */
export interface UnpackedFiles extends Disposable {
	readonly files: readonly { readonly path: string; readonly pipeline: readonly string[] }[];
	readonly skipped: readonly Skipped[];
}

/** Newest first: the archive may have been replaced. */
let copies: readonly { readonly archive: string; readonly stored: string }[] = [];

/** Where the content of a path is on disk: the path itself, unless it is unpacked at present. */
export function storedPathOf(path: string): string {
	const absolute = resolve(path);
	return (
		copies
			.filter(({ archive }) => isInside(absolute, archive))
			.map(({ archive, stored }) => join(stored, relative(archive, absolute)))
			.find(stored => existsSync(stored)) ?? path
	);
}

/** The packed file that a path names or leads into, and the rest of the path. Also for forms that `unpackFiles` only names. */
export function packedPathOf(path: string): { readonly archive: string; readonly inner: string } | undefined {
	let archive = path;
	while (isMissing(archive) && dirname(archive) !== archive) {
		archive = dirname(archive);
	}
	const head = readHead(archive);
	return head && isPacked(head, archive) ? { archive, inner: relative(archive, path).replaceAll(sep, '/') } : undefined;
}

function isMissing(path: string): boolean {
	try {
		statSync(path);
		return false;
	} catch (error) {
		return ['ENOENT', 'ENOTDIR'].includes(detailsOf(error).code);
	}
}

/** For `Walk.opens`: the members at or below `inner`, and the archives on the way to it. */
export function leadsTo(inner: string): (name: string) => boolean {
	return name => isPartOf(inner, name) || inner.startsWith(`${name}/`);
}

/** The WAL and the journal of a SQLite database are parts of it, also if each file is compressed by itself. */
function isPartOf(inner: string, name: string): boolean {
	const database = inner.replace(/\.(?:gz|zst|xz)$/, '');
	const isBeside =
		name.startsWith(database) && /^-(?:wal|journal)(?:\.(?:gz|zst|xz))?$/.test(name.slice(database.length));
	return inner === '' || `${name}/`.startsWith(`${inner}/`) || isBeside;
}

/** Unpacks the wanted files into a private folder. Nothing is left if it throws. */
export async function unpackFiles(
	{ archive, inner }: { readonly archive: string; readonly inner: string },
	wants: (file: PlainFile) => boolean,
	options: Pick<Walk, 'signal' | 'onRead'>,
): Promise<UnpackedFiles> {
	const folder = await PrivateFolder.create('unpacked');
	const copy = { archive: resolve(archive), stored: join(folder.path, 'content') };
	const files = new Map<string, UnpackedFiles['files'][number]>();
	const skipped: Skipped[] = [];
	try {
		await walkPacked(await packedFile(archive, options.signal), {
			...options,
			opens: leadsTo(inner),
			skip: each => skipped.push(each),
			async visit(file) {
				const { name, content, size, pipeline } = file;
				if (isPartOf(inner, name) && wants(file)) {
					await folder.write(join('content', name), content, size);
					files.set(name, { path: join(archive, name), pipeline });
				}
			},
		});
	} catch (error) {
		folder[Symbol.dispose]();
		throw error;
	}
	copies = [copy, ...copies];
	return {
		// The members of a damaged archive within the archive cannot be trusted.
		files: [...files]
			.filter(([name]) => !skipped.some(each => name.startsWith(`${each.name}/`)))
			.map(([, file]) => file),
		skipped,
		[Symbol.dispose]() {
			copies = copies.filter(each => each !== copy);
			folder[Symbol.dispose]();
		},
	};
}
