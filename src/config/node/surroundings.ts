import { dirname, join, relative, resolve, sep } from 'node:path';
import { isInside, ReadError, readTextIfExists } from '../../base/node/read-file.ts';
import { findInFolders } from '../parse/doubts.ts';
import {
	kustomizationNames,
	Kustomizations,
	maxKustomizationBytes,
	type KustomizationFile,
} from '../parse/kustomizations.ts';
import type { SourceFile } from '../parse/source.ts';

/** A patch is usually beside its kustomization, or in a folder such as `patches/etcd`. */
const levelsAbove = 2;

/**
 * Adds to files what their surroundings say against their being final. `named`: the paths that the user specified.
 * `found`: the kustomizations in them. Those above them count too, so that a hook judges a file as a run on its folder does.
 */
export async function withSurroundings(
	files: readonly SourceFile[],
	named: readonly string[],
	found: readonly string[],
	signal: AbortSignal,
): Promise<SourceFile[]> {
	const above = named.flatMap(foldersFrom).flatMap(folder => kustomizationNames.map(name => join(folder, name)));
	const read: KustomizationFile[] = [];
	for (const path of files.length > 0 ? new Set([...found, ...above]) : []) {
		const text = await readIfPossible(path, signal);
		read.push(...(text === undefined ? [] : [{ path: withSlashes(resolve(path)), label: path, text }]));
	}
	const kustomizations = new Kustomizations(read);
	const namedFiles = new Set(named.map(path => resolve(path)));
	return files.map(file => {
		const path = resolve(file.path);
		const top = namedFiles.has(path) ? undefined : [...namedFiles].find(folder => isInside(path, folder));
		const doubt =
			kustomizations.findDoubt(withSlashes(path), file.text) ??
			findInFolders(withSlashes(relative(top ?? path, path)), file.text);
		return doubt ? { ...file, doubt } : file;
	});
}

function foldersFrom(path: string): string[] {
	return Array.from({ length: levelsAbove + 1 }, (_each, up) => join(dirname(path), '../'.repeat(up)));
}

function withSlashes(path: string): string {
	return path.replaceAll(sep, '/');
}

/** Without its kustomization, a file is judged as final. */
async function readIfPossible(path: string, signal: AbortSignal): Promise<string | undefined> {
	try {
		return await readTextIfExists(path, { within: dirname(path), maxBytes: maxKustomizationBytes, signal });
	} catch (error) {
		if (error instanceof ReadError) {
			return undefined;
		}
		throw error;
	}
}
