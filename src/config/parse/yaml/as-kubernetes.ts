import { visit, type Document, type YAMLError } from 'yaml';
import { t } from '../../../base/localize.ts';
import { errorsInNodes, errorsInText, type SyntaxError } from './go-yaml-errors.ts';
import { parseYaml } from '../limits.ts';
import { withoutQuotedText } from './plain-yaml.ts';
import { lastFrom, spansOf, startOfLine, type Span } from './yaml-spans.ts';

export interface JudgedDocument {
	readonly document: Document;
	/** The first one is the most likely cause. */
	readonly errors: readonly SyntaxError[];
}

/** Text that the YAML library needs at an offset. */
type Insertion = readonly [at: number, text: string];

/** Bounds the spaces that are inserted in a line. */
const deepestIndent = 200;

/** Parses a text with the verdict of go-yaml, the parser of Kubernetes and etcd, where the YAML library has another one. */
export function parseAsKubernetes(text: string): JudgedDocument[] {
	const strict = parseYaml(text);
	const insertions = strict.some(({ errors }) => errors.length > 0) ? insertionsFor(text) : [];
	const documents = insertions.length > 0 ? parseWith(insertions, text) : strict;
	const inText = errorsInText(text);
	return documents.map((document, index) => {
		const from = index === 0 ? 0 : (document.range?.[0] ?? 0);
		const to = documents[index + 1]?.range?.[0] ?? text.length;
		const errors = [
			// These come first: the parser reports their consequences, also in earlier lines.
			...inText.filter(({ start }) => start >= from && start < to),
			...[
				...document.errors.filter(error => !isAccepted(error, text)).map(syntaxErrorOf),
				...(document.errors.every(error => isAccepted(error, text)) ? errorsInNodes(document, text) : []),
			].sort((a, b) => a.start - b.start),
		];
		// Kubernetes has another parser for JSON.
		const isValid = errors.length === 0 || isJson(text.slice(from, to).replace(/^---/, ''));
		return { document, errors: isValid ? [] : errors };
	});
}

function syntaxErrorOf({ code, message, pos: [start, end] }: YAMLError): SyntaxError {
	const own =
		code === 'BLOCK_IN_FLOW'
			? t('a comma is missing, or a text that contains ": " needs quotes.')
			: message.startsWith('Nested mappings')
				? t('a text that contains ": " needs quotes.')
				: undefined;
	return { message: own ?? withoutQuotedText(message), start, end };
}

export function isJson(text: string): boolean {
	if (!/^\s*[[{]/.test(text)) {
		return false;
	}
	try {
		JSON.parse(text);
		return true;
	} catch {
		// YAML in flow style.
		return false;
	}
}

/** go-yaml knows the escape sequence `\'`, and a comment needs no space after a comma or bracket. */
function isAccepted({ code, pos: [start] }: YAMLError, text: string): boolean {
	return (
		(code === 'BAD_DQ_ESCAPE' && text.startsWith("\\'", start)) || (code === 'MISSING_CHAR' && text[start] === '#')
	);
}

function insertionsFor(text: string): Insertion[] {
	const spans = spansOf(text);
	// kubectl reads one JSON object after another.
	const isStream = spans.every(({ start, end, indent }) => indent < 0 && isJson(text.slice(start, end)));
	return isStream ? spans.slice(1).map(({ start }) => [start, '--- ']) : spans.flatMap(span => indentsFor(span, text));
}

/** go-yaml accepts any indentation in quotes and brackets, and the `|` of a block below its key. */
function indentsFor({ kind, start, end, indent, isClosed }: Span, text: string): Insertion[] {
	if (kind === 'plain' || !isClosed || indent > deepestIndent) {
		return [];
	}
	if (kind === 'block') {
		return start - startOfLine(text, start) === indent ? [[start, ' ']] : [];
	}
	return [...text.slice(start, end).matchAll(/\n(?!(?:---|\.\.\.)\s) */g)]
		.filter(([lead]) => lead.length <= indent + 1)
		.map(({ 0: lead, index }) => [start + index + 1, ' '.repeat(indent + 2 - lead.length)]);
}

/** The documents have the offsets of the text without the insertions. */
function parseWith(insertions: readonly Insertion[], text: string): readonly Document[] {
	/** From `start` in the new text, offsets are `by` too large; `at` is the same place in the old text. */
	const shifts: { start: number; at: number; by: number }[] = [];
	const parts = insertions.map(([at, inserted]) => {
		const { at: from = 0, by = 0 } = shifts.at(-1) ?? {};
		shifts.push({ start: at + by, at, by: by + inserted.length });
		return text.slice(from, at) + inserted;
	});
	const restore = (offset: number): number => {
		const shift = lastFrom(shifts, offset);
		return shift ? Math.max(shift.at, offset - shift.by) : offset;
	};
	const move = (node: { range?: Document['range'] | null }): void => {
		node.range &&= [restore(node.range[0]), restore(node.range[1]), restore(node.range[2])];
	};
	const documents = parseYaml(parts.join('') + text.slice(shifts.at(-1)?.at));
	for (const document of documents) {
		move(document);
		visit(document, { Node: (_key, node) => move(node) });
		document.errors.forEach(error => (error.pos = [restore(error.pos[0]), restore(error.pos[1])]));
	}
	return documents;
}
