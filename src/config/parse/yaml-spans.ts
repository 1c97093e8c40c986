import type { Range } from './source.ts';

/** A value in which the rules for lines and indentation do not apply. */
export interface Span extends Range {
	readonly kind: 'quoted' | 'flow' | 'block';
	/** Column of its key or dash; -1 at the top level. */
	readonly indent: number;
	/** False if a quote or bracket is never closed; then the span ends with its first line. */
	readonly isClosed: boolean;
}

/** Indentation and dashes, a key, and an anchor or tag. */
const head =
	/([ \t]*(?:[-?:](?:[ \t]+|(?=[\r\n]|$)))*)((?:"(?:[^"\\\r\n]|\\.)*"|'(?:[^'\r\n]|'')*'|[^\s"'[{#](?:[^\r\n#:]|(?<=\S)#|:(?=\S))*?)[ \t]*:(?:[ \t]+|(?=[\r\n]|$)))?(?:[&!]\S*[ \t]*)*/y;
/** Also after a mistake in the key, so that the text below is not taken for structure. */
const blockHeader = /(?:^|[\s:])[|>][-+\d]{0,2}(?:[ \t]+#.*|[ \t]*)\r?$/;

/** Finds quoted scalars, flow collections and block scalars by lines, so that it also works on text that is not valid YAML. */
export function spansOf(text: string): Span[] {
	const spans: Span[] = [];
	/** Searching the rest of the text again for each line would take quadratic time. */
	const unclosed = new Set<string>();
	let indent = -1;
	let isInPlain = false;
	for (let at = 0; at < text.length; at = endOfLine(text, at) + 1) {
		head.lastIndex = at;
		const [whole = '', lead = '', key] = head.exec(text) ?? [];
		const start = at + whole.length;
		const rest = text.slice(start, endOfLine(text, start));
		if (key === undefined && isInPlain && lead.search(/\S|$/) > indent && !blockHeader.test(rest)) {
			continue;
		}
		const dash = lead.trimEnd().length - 1;
		indent = key === undefined ? (dash < 0 ? indent : dash) : lead.length;
		const [first = '#'] = rest.trim();
		isInPlain = false;
		if ('"\'[{'.includes(first)) {
			const kind = '[{'.includes(first) ? 'flow' : 'quoted';
			const end = unclosed.has(kind) ? undefined : (kind === 'flow' ? endOfFlow : endOfQuoted)(text, start);
			at = end ?? start + rest.length;
			spans.push({ kind, start, end: at, indent, isClosed: end !== undefined });
			if (end === undefined) {
				unclosed.add(kind);
			}
		} else if (first !== '#' && blockHeader.test(rest) && (/^[|>]/.test(rest) || key === undefined)) {
			const parent = /^[|>]/.test(rest) ? indent : lead.search(/\S|$/);
			at = endOfBlock(text, start + rest.length, parent);
			spans.push({ kind: 'block', start, end: at, indent: parent, isClosed: true });
		} else {
			isInPlain = first !== '#' && !/^---(?:\s|$)/.test(rest);
		}
	}
	return spans;
}

/** Offset of the next line feed, or the end of the text. */
export function endOfLine(text: string, at: number): number {
	const end = text.indexOf('\n', at);
	return end < 0 ? text.length : end;
}

export function startOfLine(text: string, at: number): number {
	return at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
}

/** The last of sorted ranges that starts at or before an offset. */
export function lastFrom<T extends { readonly start: number }>(sorted: readonly T[], at: number): T | undefined {
	let low = 0;
	for (let high = sorted.length; low < high;) {
		const middle = (low + high) >> 1;
		[low, high] = (sorted[middle]?.start ?? 0) <= at ? [middle + 1, high] : [low, middle];
	}
	return sorted[low - 1];
}

/** The span that contains an offset. */
export function spanAt(spans: readonly Span[], at: number): Span | undefined {
	const span = lastFrom(spans, at);
	return span && at < span.end ? span : undefined;
}

function endOfQuoted(text: string, start: number): number | undefined {
	const quote = text[start];
	for (let at = start + 1; at < text.length; at++) {
		if (quote === '"' ? text[at] === '\\' : text.startsWith("''", at)) {
			at++;
		} else if (text[at] === quote) {
			return at + 1;
		}
	}
	return undefined;
}

function endOfFlow(text: string, start: number): number | undefined {
	let depth = 0;
	let previous = '';
	for (let at = start; at < text.length; at++) {
		const char = text.charAt(at);
		if ('"\''.includes(char) && '[{,:'.includes(previous)) {
			at = (endOfQuoted(text, at) ?? text.length) - 1;
		} else if (char === '#' && /\s/.test(text.charAt(at - 1))) {
			at = endOfLine(text, at);
			continue;
		} else if ('[{'.includes(char)) {
			depth++;
		} else if (']}'.includes(char) && --depth === 0) {
			return at + 1;
		}
		previous = char.trim() || previous;
	}
	return undefined;
}

function endOfBlock(text: string, header: number, indent: number): number {
	let end = header;
	while (end < text.length) {
		const next = endOfLine(text, end + 1);
		const column = text.slice(end + 1, next).search(/\S/);
		if (column >= 0 && column <= indent) {
			break;
		}
		end = next;
	}
	return end;
}
