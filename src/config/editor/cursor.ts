import { includeBranches, rootOf, type Site } from '../analysis/config-tree.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { parseFile, type ParsedFile } from '../parse/parse.ts';
import type { Range, SourceFile } from '../parse/source.ts';

/** Temporary word at the cursor: not a placeholder and not in any configuration. */
const marker = 'qu0rumcursor';

/** Position of the cursor in a document. */
export interface Cursor {
	readonly file: ParsedFile;
	/** For a key, the map that contains it; for a value, its field or list item. */
	readonly site: Site;
	readonly role: 'key' | 'value';
	readonly typed: string;
	readonly range: Range;
	/** The word is an existing key, which is being changed. */
	readonly hasColon: boolean;
	/** Indentation of the line; missing in flow style. */
	readonly column?: number;
}

/**
 * Finds the field at an offset. An edited file is usually incomplete, so the word at the cursor is replaced with a
 * valid one: a key if there are only spaces and dashes before it, otherwise a value.
 */
export function cursorIn({ path, text }: SourceFile, offset: number): Cursor | undefined {
	const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
	const before = text.slice(lineStart, offset);
	const typed = /[^\s"'[\]{}#]*$/.exec(before)?.[0] ?? '';
	const rest = /^[^\s"'[\]{},#:]*/.exec(text.slice(offset))?.[0] ?? '';
	const lead = before.slice(0, before.length - typed.length);
	if (/(?:^|\s)#/.test(lead) || /^[\w.-]+:$/.test(typed)) {
		return undefined;
	}
	const range = { start: offset - typed.length, end: offset + rest.length };
	const isKey = /^\s*(?:-\s+)*$/.test(lead);
	const hasColon = /^["']?\s*:/.test(text.slice(range.end));
	const word = isKey && !hasColon ? `${marker}: ` : marker;
	const file = parseFile({ path, text: text.slice(0, range.start) + word + text.slice(range.end) });
	const found = siteOf(file.configs);
	return found && { file, ...found, typed, range, hasColon, ...(isKey && { column: lead.length }) };
}

function siteOf(configs: readonly ConfigDocument[]): Pick<Cursor, 'site' | 'role'> | undefined {
	for (const document of configs) {
		const found = search(rootOf(includeBranches(document)));
		if (found) {
			return found;
		}
	}
	return undefined;
}

/** For a key, finds the map without it. A key that is alone in a list item can also be the item itself. */
function search(site: Site): Pick<Cursor, 'site' | 'role'> | undefined {
	const { document, path, node } = site;
	switch (node.kind) {
		case 'scalar':
			return node.text.includes(marker) ? { site, role: 'value' } : undefined;
		case 'list':
			return firstOf(node.items, (item, index) => search({ document, path: [...path, index], node: item }));
		case 'map':
			return node.entries.some(({ key }) => key === marker)
				? { site: { document, path, node: withoutMarker(node) }, role: 'key' }
				: firstOf(node.entries, ({ key, value }) => search({ document, path: [...path, key], node: value }));
	}
}

function withoutMarker(node: Extract<ConfigNode, { kind: 'map' }>): ConfigNode {
	return { kind: 'map', entries: node.entries.filter(({ key }) => key !== marker) };
}

function firstOf<T, R>(items: readonly T[], look: (item: T, index: number) => R | undefined): R | undefined {
	for (const [index, item] of items.entries()) {
		const found = look(item, index);
		if (found !== undefined) {
			return found;
		}
	}
	return undefined;
}
