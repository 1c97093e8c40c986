import { visit, type Document } from 'yaml';
import { t } from '../../base/localize.ts';
import { anchorsOf } from './anchors.ts';
import { parseYaml } from './limits.ts';
import { withoutQuotedText } from './plain-yaml.ts';
import type { Range } from './source.ts';
import { lastFrom, spansOf } from './yaml-spans.ts';

export interface SyntaxError extends Range {
	readonly message: string;
}

export interface JudgedDocument {
	readonly document: Document;
	/** In the order of the text. */
	readonly errors: readonly SyntaxError[];
}

/** Bounds the spaces that are inserted in a line. */
const deepestIndent = 200;

/** Parses a text with the verdict of go-yaml, the parser of Kubernetes and etcd, where the YAML library has another one. */
export function parseAsKubernetes(text: string): JudgedDocument[] {
	const strict = parseYaml(text);
	const documents = (hasErrors(strict) && parseIndented(text)) || strict;
	return documents.map(document => ({
		document,
		errors: [
			...document.errors.map(({ message, pos: [start, end] }) => ({ message: withoutQuotedText(message), start, end })),
			...(/(?<!["'])\*/.test(text) ? danglingAliases(document) : []), // Not for "*", which is common.
			...controlCharacters(document, text),
		].sort((a, b) => a.start - b.start),
	}));
}

function hasErrors(documents: readonly Document[]): boolean {
	return documents.some(({ errors }) => errors.length > 0);
}

/** In quotes and brackets, go-yaml accepts any indentation. Parses with these lines indented, and restores the offsets. */
function parseIndented(text: string): readonly Document[] | undefined {
	/** From `start` in the new text, offsets are `by` too large; `at` is the same place in the old text. */
	const shifts: { start: number; at: number; by: number }[] = [];
	const parts: string[] = [];
	for (const { kind, start, end, indent, isClosed } of spansOf(text)) {
		const breaks =
			kind === 'block' || !isClosed || indent > deepestIndent ? [] : text.slice(start, end).matchAll(/\n( *)/g);
		for (const { index, 1: spaces = '' } of breaks) {
			const missing = indent + 1 - spaces.length;
			if (missing > 0) {
				const { at: from = 0, by = 0 } = shifts.at(-1) ?? {};
				const at = start + index + 1;
				parts.push(text.slice(from, at), ' '.repeat(missing));
				shifts.push({ start: at + by, at, by: by + missing });
			}
		}
	}
	if (shifts.length === 0) {
		return undefined;
	}
	const restore = (offset: number): number => {
		const shift = lastFrom(shifts, offset);
		return shift ? Math.max(shift.at, offset - shift.by) : offset;
	};
	const documents = parseYaml(parts.join('') + text.slice(shifts.at(-1)?.at));
	for (const document of documents) {
		const move = (_key: unknown, node: Pick<Document, 'range'> | { range?: Document['range'] | null }): void => {
			node.range &&= [restore(node.range[0]), restore(node.range[1]), restore(node.range[2])];
		};
		move(undefined, document);
		visit(document, { Node: move });
		document.errors.forEach(error => (error.pos = [restore(error.pos[0]), restore(error.pos[1])]));
	}
	return documents;
}

/** Aliases without an anchor: the YAML library reports them only when the value is read. */
function danglingAliases(document: Document): SyntaxError[] {
	const anchors = anchorsOf(document);
	const found: SyntaxError[] = [];
	visit(document, {
		Alias(_key, node) {
			if (anchors.follow(node) === undefined && node.range) {
				const [start, end] = node.range;
				found.push({ message: t('this alias has no anchor. A text that begins with * needs quotes.'), start, end });
			}
		},
	});
	return found;
}

const control = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u0084\u0086-\u009f]/;

/** The parsers of Kubernetes and etcd reject control characters everywhere, including comments. */
function controlCharacters({ range }: Document, text: string): SyntaxError[] {
	const at = text.search(control);
	return range && at >= range[0] && at < range[2]
		? [{ message: t('it contains a control character.'), start: at, end: at + 1 }]
		: [];
}
