import { stat } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { walkFolder } from '../../base/node/walk-folder.ts';
import { foldersToSkip } from '../analysis/considered.ts';
import { isManualName } from '../parse/doubts.ts';
import { readHost } from '../parse/embedded/host-commands.ts';
import { findEditOf } from '../parse/embedded/later-use.ts';
import { positionIn } from '../parse/location.ts';
import type { SourceFile } from '../parse/source.ts';
import { readStart } from './by-content.ts';
import { exclusionOf } from './exclusion.ts';

/** Adds `editedBy` to the files that another one edits, such as with `sed`. Looks in the named folders, and beside the named files. */
export async function withEditingScripts(
	files: readonly SourceFile[],
	named: readonly string[],
	excluded: readonly string[],
): Promise<SourceFile[]> {
	const byName = Map.groupBy(files, ({ path }) => basename(path));
	const editors = new Map<SourceFile, string>();
	for (const path of await listNeighbors(named, excluded)) {
		const text = isManualName(path) ? '' : readStart(path);
		const names = [...byName.keys()].filter(name => text.includes(name));
		if (names.length === 0) {
			continue;
		}
		const host = readHost(text, []);
		for (const name of names) {
			const offset = findEditOf(host, name);
			// The parser follows what a script does with its own text.
			const others = byName.get(name)?.filter(file => resolve(file.path) !== resolve(path)) ?? [];
			if (offset !== undefined) {
				others.forEach(file => editors.set(file, `${path}:${positionIn({ path, text }, offset).line}`));
			}
		}
	}
	return files.map(file => {
		const editedBy = editors.get(file);
		return editedBy === undefined ? file : { ...file, editedBy };
	});
}

async function listNeighbors(named: readonly string[], excluded: readonly string[]): Promise<Set<string>> {
	const folders = new Set<string>();
	const parents = new Set<string>();
	for (const path of named.filter(each => !exclusionOf(excluded)(each))) {
		if ((await stat(path)).isDirectory()) {
			folders.add(path);
		} else {
			parents.add(dirname(path));
		}
	}
	const found = new Set<string>();
	for (const folder of new Set([...folders, ...parents])) {
		const isExcluded = exclusionOf(excluded, folder);
		const skips = (path: string): boolean => foldersToSkip.has(basename(path)) || isExcluded(path);
		for await (const { path, entry } of walkFolder(folder, { skips, isFlat: !folders.has(folder) })) {
			if (entry.isFile()) {
				found.add(path);
			}
		}
	}
	return found;
}
