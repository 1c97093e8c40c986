import { fieldAt, scalarOf, type Site } from '../../analysis/config-tree.ts';
import { configVersionOf, criPlugins, criTableOf } from './containerd.ts';

/** The tables of the CRI that one major release of containerd uses. A later one overrides keys of the earlier ones. */
export interface MergedCri {
	readonly release: 1 | 2;
	readonly tables: readonly Site[];
}

/**
 * One result for each release that can read these files. In containerd 1, the last file with a table of the CRI replaces
 * the whole table. containerd 2 merges it key by key. Source: `mergeConfig` of both.
 */
export function mergeCri(files: readonly Site[], part: 'images' | 'runtime'): MergedCri[] {
	const merged = files.flatMap(file => [
		// A file that is imported often has no version, and the tables of version 3.
		...(files.length > 1 && configVersionOf(file) < 3 ? [fieldAt(file, 'plugins', criPlugins[part])] : []),
		criTableOf(file, part),
	]);
	const second: MergedCri = { release: 2, tables: merged.filter(table => table !== undefined) };
	return files.some(file => configVersionOf(file) >= 3)
		? [second]
		: [{ release: 1, tables: files.flatMap(file => criTableOf(file, part) ?? []).slice(-1) }, second];
}

/** The field in effect, in the file that sets it. */
export function mergedAt({ tables }: MergedCri, ...path: readonly string[]): Site | undefined {
	return tables.map(table => fieldAt(table, ...path)).findLast(site => site !== undefined);
}

/** Undefined if containerd has its default, or if the value depends on its release. */
export function sandboxImageOf(files: readonly Site[]): string | undefined {
	const keyIn = ({ path }: Site): string[] =>
		path.at(-1) === criPlugins.images ? ['pinned_images', 'sandbox'] : ['sandbox_image'];
	const isVersion1 = files.every(file => configVersionOf(file) === 1);
	const [first, ...others] = mergeCri(files, 'images').map(({ release, tables }) => {
		// Without any version, containerd 1 knows only the short name of the table.
		const read = tables.filter(({ path }) => release === 2 || !isVersion1 || path.at(-1) === 'cri');
		return scalarOf(read.map(table => fieldAt(table, ...keyIn(table))).findLast(site => site !== undefined))?.text;
	});
	return first !== '' && others.every(each => each === first) ? first : undefined;
}

/** The folder of the images. An empty value overrides nothing. */
export function rootFolderOf(files: readonly Site[]): string | undefined {
	return files.map(file => scalarOf(fieldAt(file, 'root'))?.text).findLast(Boolean);
}
