import { entriesOf, includeBranches, itemSites, rootOf, type Site } from '../analysis/config-tree.ts';
import type { ManifestDocument } from './document.ts';
import type { ParsedFile } from './parse.ts';
import type { Range } from './source.ts';

/** The key or value at an offset. */
export interface Spot {
	readonly site: Site;
	readonly part: 'key' | 'value';
	readonly range: Range;
}

/** The field at an offset, in any document of the file; undefined between fields. */
export function siteAt(file: ParsedFile, offset: number): Spot | undefined {
	for (const config of file.configs) {
		const document = file.documents.find(({ id }) => id === config.id);
		const found =
			document &&
			(config.kind.startsWith('containerd') ? search : descend)(document, rootOf(includeBranches(config)), offset);
		if (found) {
			return found;
		}
	}
	return undefined;
}

export function rangeOfSite(file: ParsedFile, { document, path, occurrence }: Site, part: 'key' | 'value') {
	const place = file.documents.find(({ id }) => id === document.id)?.find(path, part, occurrence);
	return place?.isExact ? { start: place.start, end: place.end } : undefined;
}

/** In TOML, the keys of a table can be anywhere in the file. Of the tables in one header, the innermost is found. */
function search(document: ManifestDocument, site: Site, offset: number): Spot | undefined {
	for (const next of [...entriesOf(site), ...itemSites(site)]) {
		const inner = search(document, next, offset);
		if (inner) {
			return inner;
		}
		for (const part of ['value', 'key'] as const) {
			const range = rangeIn(document, next, part);
			if (range && holds(range, offset)) {
				return { site: next, part, range };
			}
		}
	}
	return undefined;
}

/** Finds the last field or item that starts before the offset. */
function descend(document: ManifestDocument, site: Site, offset: number): Spot | undefined {
	const { start, next } = lastBefore(document, [...entriesOf(site), ...itemSites(site)], offset);
	if (!next || start === undefined) {
		return undefined;
	}
	// A section of a unit has the range of its first key, which is searched instead.
	const inner = next.node.kind === 'scalar' ? undefined : descend(document, next, offset);
	if (inner) {
		return inner;
	}
	const keyed = typeof next.path.at(-1) === 'string';
	const key = keyed ? rangeIn(document, next, 'key') : undefined;
	if (key && holds(key, offset)) {
		return { site: next, part: 'key', range: key };
	}
	if (next.node.kind !== 'scalar') {
		return undefined;
	}
	const value = rangeIn(document, next, 'value');
	return value && holds(value, offset) ? { site: next, part: 'value', range: value } : undefined;
}

function lastBefore(document: ManifestDocument, sites: readonly Site[], offset: number) {
	let last: { readonly start?: number; readonly next?: Site } = {};
	for (const next of sites) {
		const part = typeof next.path.at(-1) === 'string' ? 'key' : 'value';
		const start = rangeIn(document, next, part)?.start;
		if (start !== undefined && start <= offset && start >= (last.start ?? 0)) {
			last = { start, next };
		}
	}
	return last;
}

function rangeIn(document: ManifestDocument, { path, occurrence }: Site, part: 'key' | 'value'): Range | undefined {
	const { start, end, isExact } = document.find(path, part, occurrence);
	return isExact ? { start, end } : undefined;
}

/** Includes the end, where the cursor is after typing a word. */
function holds({ start, end }: Range, offset: number): boolean {
	return start <= offset && offset <= end && start < end;
}
