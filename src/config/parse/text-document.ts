import type { ConfigNode } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import type { ManifestDocument } from './document.ts';
import type { Range } from './source.ts';
import type { TextField, TextNode } from './text-field.ts';

/** One `key=value` line of a unit or environment file. */
export interface TextEntry {
	/** Empty in files without sections. */
	readonly section: string;
	readonly key: string;
	readonly value: string;
	readonly keyRange: Range;
	readonly valueRange: Range;
}

/**
 * A section header, or a key with its value; only a key that starts with a dash needs no value. After a backslash at
 * the end, the value continues on the next line, without comments in between.
 */
const line =
	/^[ \t]*(?:\[([^\]\r\n]+)\]|(?:export[ \t]+)?(?:(-{0,2}[A-Za-z_][\w-]*)(?![\w-])[ \t]*=[ \t]*|(--?[A-Za-z_][\w-]*)(?=[ \t\r\n]|$))((?:\\\r?\n(?:[ \t]*[#;][^\r\n]*\r?\n)*|[^\r\n])*))/gm;

export function textEntriesOf(text: string): TextEntry[] {
	const entries: TextEntry[] = [];
	let section = '';
	for (const match of text.matchAll(line)) {
		const [whole, header, setting, flag, written = ''] = match;
		const key = setting ?? flag;
		section = header ?? section;
		if (key !== undefined) {
			const start = match.index + whole.length - written.length;
			const keyStart = match.index + whole.indexOf(key);
			// Comments are replaced with spaces, which keeps all offsets.
			const all = written.replace(/(?<=\n)[ \t]*[#;][^\r\n]*/g, comment => ' '.repeat(comment.length)).trimEnd();
			const directive = section === '' ? -1 : all.search(swallowedDirective);
			const value = directive < 0 ? all : all.slice(0, directive).replace(/(?<![ \t])[ \t]*\\\r?\n[ \t]*$/, '');
			entries.push({
				section,
				key,
				value,
				keyRange: { start: keyStart, end: keyStart + key.length },
				valueRange: { start, end: start + value.length },
			});
			if (directive >= 0) {
				entries.push(...swallowedEntries(all.slice(directive), section, start + directive));
			}
		}
	}
	return entries;
}

/** Key for a directive that became part of a command because of a backslash on the previous line. */
export const swallowedKey = '\\';

/** `Restart=always` below a line that ends with a backslash; environment variables in commands have only capitals. */
const swallowedDirective = /(?<=\\\r?\n[ \t]*)[A-Z][a-z]+[A-Za-z]*=/;

/** The directives that were intended, as entries with the key above. */
function swallowedEntries(text: string, section: string, offset: number): TextEntry[] {
	const shift = ({ start, end }: Range) => ({ start: start + offset, end: end + offset });
	const meant = textEntriesOf(text).map(entry => ({
		...entry,
		section,
		keyRange: shift(entry.keyRange),
		valueRange: shift(entry.valueRange),
	}));
	const [first] = meant;
	return first ? [{ ...first, key: swallowedKey }, ...meant] : [];
}

export function textDocument(id: string, fields: readonly TextField[]): ManifestDocument {
	return { id, fields, syntax: [], find: (path, part, occurrence) => find(fields, path, part, occurrence) };
}

/** Converts fields to data, without positions. */
export function configNodeOfText(fields: readonly TextField[]): ConfigNode {
	return { kind: 'map', entries: fields.map(({ key, value }) => ({ key, value: nodeOf(value) })) };
}

function nodeOf(value: TextNode): ConfigNode {
	switch (value.kind) {
		case 'text':
			return scalarOf(value.text);
		case 'words':
			return { kind: 'list', items: value.words.map(({ text }) => scalarOf(text)) };
		case 'fields':
			return configNodeOfText(value.fields);
	}
}

function scalarOf(text: string): ConfigNode {
	return { kind: 'scalar', type: 'string', text, ...(isPlaceholder(text) && { opaque: true as const }) };
}

function find(fields: readonly TextField[], path: YamlPath, part: 'key' | 'value', occurrence = -1) {
	let level: readonly TextField[] = fields;
	let nearest: Range = fields[0]?.keyRange ?? { start: 0, end: 0 };
	for (const [index, step] of path.entries()) {
		const isLast = index === path.length - 1;
		const field = level.filter(({ key }) => key === step).at(isLast ? occurrence : -1);
		if (!field) {
			return { ...nearest, isExact: false };
		}
		const { value, keyRange } = field;
		const word = value.kind === 'words' && index === path.length - 2 ? value.words[Number(path.at(-1))] : undefined;
		if (word) {
			return { start: word.start, end: word.end, isExact: true };
		}
		if (isLast) {
			return { ...(part === 'value' ? rangeOf(field) : keyRange), isExact: true };
		}
		nearest = keyRange;
		level = value.kind === 'fields' ? value.fields : [];
	}
	return { ...nearest, isExact: false };
}

/** Range of the value; for several words that of the key, so that no block is marked. */
function rangeOf({ value, keyRange }: TextField): Range {
	return value.kind === 'text' ? value.range : keyRange;
}
