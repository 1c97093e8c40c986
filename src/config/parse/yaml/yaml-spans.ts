import type { Range } from '../source.ts';

/** A value that can have several lines. */
export interface Span extends Range {
	/** An unquoted text includes the white space after it. */
	readonly kind: 'plain' | 'quoted' | 'flow' | 'block';
	/** Column of its key or dash; -1 at the top level. */
	readonly indent: number;
	/** False if a quote or bracket is never closed; then the span ends with its first line. */
	readonly isClosed: boolean;
}

/** Indentation and dashes, a key, and an anchor or tag. */
const head =
	/([ \t]*(?:[-?:](?:[ \t]+|(?=[\r\n]|$))){0,20})((?:"[^"\n]{0,1024}"[ \t]*|'[^'\n]{0,1024}'[ \t]*|[^\s"'[{#](?:[^\r\n#:]|(?<=\S)#|:(?=\S)){0,1024}):(?:[ \t]+|(?=[\r\n]|$)))?(?:[&!]\S*[ \t]*){0,2}/y;
/** Also after a mistake in the key, so that the text below is not taken for structure. */
const blockHeader = /(?:^|[\s:=])[|>][-+\d]{0,2}(?:[ \t]+#.*|[ \t]*)\r?$/;

/** Finds the values of the block structure by lines, so that it also works on text that is not valid YAML. */
export function spansOf(text: string): Span[] {
	const spans: Span[] = [];
	/** Searching the rest of the text again for each line would take quadratic time. */
	const unclosed = new Set<string>();
	let indent = -1;
	/** The unquoted text that the next line can continue. */
	let plain: { start: number; end: number } | undefined;
	for (let at = 0; at < text.length; at = endOfLine(text, at) + 1) {
		const { start, rest, column, first, isBlock, hasKey, isEmpty, ownIndent } = readLine(text, at);
		if (plain && !hasKey && !isBlock && first !== '#' && (column > indent || isEmpty)) {
			plain.end = start + rest.length + 1;
			continue;
		}
		if (plain) {
			plain.end = at + column;
			plain = undefined;
		}
		indent = ownIndent ?? indent;
		if (first === undefined || first === '#' || /^---(?:\s|$)/.test(rest)) {
			continue;
		}
		if (isBlock) {
			const parent = /^[|>]/.test(rest) ? indent : column;
			at = endOfBlock(text, start + rest.length, parent);
			spans.push({ kind: 'block', start, end: at, indent: parent, isClosed: true });
		} else if ('"\'[{'.includes(first)) {
			const kind = '[{'.includes(first) ? 'flow' : 'quoted';
			const end = unclosed.has(kind) ? undefined : findClosing(text, start, kind);
			at = end ?? start + rest.length;
			spans.push({ kind, start, end: at, indent, isClosed: end !== undefined });
			if (end === undefined) {
				unclosed.add(kind);
			}
		} else {
			const span = { kind: 'plain' as const, start, end: start + rest.length + 1, indent, isClosed: true };
			spans.push(span);
			plain = /\s#|^\*/.test(rest) ? undefined : span;
		}
	}
	return spans;
}

interface Line {
	/** Offset of `rest`, the text after dashes, key, anchor and tag. */
	readonly start: number;
	readonly rest: string;
	/** The first character of `rest` that is not white space. */
	readonly first: string | undefined;
	readonly column: number;
	/** Column of its key, or else of its last dash. */
	readonly ownIndent: number | undefined;
	readonly hasKey: boolean;
	readonly isBlock: boolean;
	readonly isEmpty: boolean;
}

function readLine(text: string, at: number): Line {
	head.lastIndex = at;
	const [whole = '', lead = '', key] = head.exec(text) ?? [];
	const start = at + whole.length;
	const rest = text.slice(start, endOfLine(text, start));
	const [first] = rest.trim();
	const hasKey = key !== undefined;
	const dash = lead.trimEnd().length - 1;
	const dashIndent = dash >= 0 ? dash : undefined;
	return {
		start,
		rest,
		first,
		column: lead.search(/\S|$/),
		ownIndent: hasKey ? lead.length : dashIndent,
		hasKey,
		isBlock: first !== '#' && blockHeader.test(rest) && (!hasKey || /^[|>]/.test(rest)),
		isEmpty: first === undefined && whole.trim() === '',
	};
}

/** The offset after the closing bracket or quote. */
function findClosing(text: string, start: number, kind: 'flow' | 'quoted'): number | undefined {
	return kind === 'flow' ? readFlow(text, start).end : endOfQuoted(text, start);
}

/** The offset of a quote, and the one after its closing quote. */
interface Quoted {
	readonly start: number;
	readonly end: number | undefined;
}

/** The texts in quotes of a quoted scalar or a flow collection. */
export function quotesIn(text: string, { kind, start }: Span): readonly Quoted[] {
	return kind === 'flow' ? readFlow(text, start).quotes : [{ start, end: endOfQuoted(text, start) }];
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

function readFlow(text: string, start: number): { readonly end?: number; readonly quotes: readonly Quoted[] } {
	const quotes: Quoted[] = [];
	let depth = 0;
	let previous = '';
	for (let at = start; at < text.length; at++) {
		const char = text.charAt(at);
		if ('"\''.includes(char) && '[{,:'.includes(previous)) {
			const end = endOfQuoted(text, at);
			quotes.push({ start: at, end });
			at = (end ?? text.length) - 1;
		} else if (char === '#' && /\s/.test(text.charAt(at - 1))) {
			at = endOfLine(text, at);
			continue;
		} else if ('[{'.includes(char)) {
			depth++;
		} else if (']}'.includes(char) && --depth === 0) {
			return { end: at + 1, quotes };
		}
		previous = char.trim() || previous;
	}
	return { quotes };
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
