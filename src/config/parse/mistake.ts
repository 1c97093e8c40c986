import { t } from '../../base/localize.ts';
import { errorAt, type SyntaxError } from './yaml/go-yaml-errors.ts';
import { findCommentError, findFenceError } from './stray-lines.ts';
import { endOfLine, quotesIn, spanAt, spansOf, type Span } from './yaml/yaml-spans.ts';

/** A line of the block structure. */
interface Line {
	/** Offset of its first character after the indentation. */
	readonly start: number;
	readonly column: number;
	/** Column of the key, after the dashes. */
	readonly keyColumn: number;
	/** Without the indentation and the comment. */
	readonly text: string;
}

const hasKey = /:(?:\s|$)/;
const isItem = /^-(?:\s|$)/;
/** It ends with a colon or dash, or with an anchor or tag after it. */
const opens = /(?::|^(?:- +)*-)(?:\s+[&!]\S*)*$/;
/** Spaces that come with text from web pages, where YAML needs a real one. */
const otherSpace = /^[ -]*(?:[\w./"'][\w./"'-]*:)?[\u00a0\u2000-\u200b\u202f\u3000]/;

/**
 * The typing mistake behind the first syntax error of a text. A parser stops where the text makes no more sense, which can
 * be many lines later, and describes its own state. Returns the error itself if no common mistake explains it.
 */
export function mistakeBehind(error: SyntaxError, text: string): SyntaxError {
	if (text.charCodeAt(error.start) < 0x20 && !/[\r\n]/.test(text.charAt(error.start))) {
		return error;
	}
	const stray = findFenceError(text) ?? findCommentError(text);
	if (stray && stray.start <= endOfLine(text, error.end)) {
		return stray;
	}
	const spans = spansOf(text);
	const lineEnd = endOfLine(text, error.start);
	const open = openQuote(text, spans, error.start) ?? openBracket(spans, lineEnd);
	const around = spanAt(spans, error.start);
	if (open) {
		return open;
	}
	if (around && around.start < error.start && (around.kind === 'flow' || around.kind === 'quoted')) {
		return error;
	}
	const lines = linesOf(text, spans);
	const index = lines.findLastIndex(({ start }) => start <= lineEnd);
	const parents = new Set(parentsOf(lines, index));
	const near = lines.flatMap((line, at) => (parents.has(line) || at === index || at === index + 1 ? [at] : []));
	return (
		lines.slice(0, index + 2).flatMap(wrongSpace)[0] ??
		near.flatMap(each => withoutKey(lines, each))[0] ??
		wrongIndent(lines, index) ??
		error
	);
}

/** Text in quotes that is never closed, or that runs over several lines up to the line of the error. */
function openQuote(text: string, spans: readonly Span[], at: number): SyntaxError | undefined {
	const lineEnd = endOfLine(text, at);
	const span = spans.find(
		({ kind, start, end, isClosed }) =>
			(kind === 'flow' || kind === 'quoted') && start <= lineEnd && (!isClosed || endOfLine(text, end) >= at),
	);
	const open =
		span &&
		quotesIn(text, span).find(
			({ start, end }) =>
				start <= lineEnd &&
				(end === undefined ||
					(text.slice(start, end).includes('\n') && !/^[ \t]*(?:[,\]}\r\n#]|$)/.test(text.slice(end, end + 80)))),
		);
	return open && errorAt(open.start, t('this quote is not closed.'), endOfLine(text, open.start) - open.start);
}

/** Not for a file in JSON, whose first bracket is far from any mistake. */
function openBracket(spans: readonly Span[], before: number): SyntaxError | undefined {
	const open = spans.find(({ kind, isClosed, start }) => kind === 'flow' && !isClosed && start <= before);
	return open && open.indent >= 0
		? errorAt(open.start, t('this bracket is not closed.'), open.end - open.start)
		: undefined;
}

function linesOf(text: string, spans: readonly Span[]): Line[] {
	return [...text.matchAll(/^(?!---(?:\s|$))( *)((?:- +)*)[^ \r\n#].*/gm)]
		.map(({ 0: whole, 1: indent = '', 2: dashes = '', index }) => ({
			start: index + indent.length,
			column: indent.length,
			keyColumn: indent.length + dashes.length,
			text: whole.slice(indent.length).replace(/\s#.*/, '').trimEnd(),
		}))
		.filter(({ start, text: own }) => own !== '' && (spanAt(spans, start)?.start ?? start) === start);
}

function wrongSpace({ start, text }: Line): SyntaxError[] {
	const lead = otherSpace.exec(text)?.[0];
	const code = lead
		?.codePointAt(lead.length - 1)
		?.toString(16)
		.toUpperCase()
		.padStart(4, '0');
	return lead ? [errorAt(start + lead.length - 1, t('this character is U+{0}, not a space.', code ?? ''))] : [];
}

/** A line that is neither a field nor an item, and is not the text of the field above it. */
function withoutKey(lines: readonly Line[], index: number): SyntaxError[] {
	const [above, line, below] = [lines[index - 1], lines[index], lines[index + 1]];
	if (!line || /^(?:- +)*["'[{\]}&*!|>\t]/.test(line.text)) {
		return [];
	}
	const { start, text, column, keyColumn } = line;
	const at = (message: string): SyntaxError[] => [errorAt(start, message, text.length)];
	const isOwnMap = below !== undefined && below.column >= keyColumn && hasKey.test(below.text);
	const isValue = isItem.test(text) || (above !== undefined && opens.test(above.text) && column > above.keyColumn);
	const isInList = [above, below].some(each => each?.column === column && isItem.test(each.text));
	if (/^-{2,}$/.test(text) && !isInList) {
		return at(t('a separator is exactly three dashes at the start of a line.'));
	}
	if (/^-[^-\s]/.test(text) && (hasKey.test(text) || isInList)) {
		return at(t('a space is missing after the dash.'));
	}
	if (hasKey.test(text) || /^(?:- +)+[-/]/.test(text) || (isValue && !isOwnMap)) {
		return [];
	}
	if (text.startsWith('-') && !isItem.test(text)) {
		return at(
			text.startsWith('---') ? t('a space is missing after the dash.') : t('a dash is missing before this item.'),
		);
	}
	if (/^(?:- +)*[\w./-]+:[,\]}]$/.test(text)) {
		return at(t('remove the character after the colon.'));
	}
	const key = /^(?:- +)*[\w./-]+(?:(:)(?!\/\/)|[ =]|$)/.exec(text);
	if (key?.[1]) {
		return at(t('a space is missing after the colon.')).map(error => ({ ...error, stray: 'colon' }));
	}
	return key ? at(t('a colon is missing after the key.')) : [];
}

/** The line whose indentation does not fit: that of the error or next to it, or one that the error is nested in. */
function wrongIndent(lines: readonly Line[], index: number): SyntaxError | undefined {
	const misfit = [index, index + 1].find(each => !fits(lines, each));
	const line = misfit === undefined ? undefined : lines[misfit];
	if (misfit === undefined || !line) {
		return undefined;
	}
	const parents = parentsOf(lines, misfit);
	const isEven = lines.filter(({ column }) => column % 2 === 0).length > lines.length * 0.7;
	const odd = isEven ? [line, ...parents].findLast(({ column }) => column % 2 === 1) : undefined;
	// A line that moved to the left has the lines after it too far to its right.
	const moved = parents.find(
		({ column }, at) =>
			column < line.column &&
			(parents[at - 1]?.keyColumn ?? 0) > Math.max(line.column, column + 2) &&
			(parents[at - 1]?.column ?? 0) >= column + 3,
	);
	const [above] = parents;
	const hasMovedUp =
		above &&
		above.column < line.column &&
		lines[misfit - 2] &&
		parentsOf(lines, misfit - 1).some(
			({ keyColumn, text }, at) =>
				keyColumn === line.column || (at === 0 && opens.test(text) && keyColumn >= above.column),
		);
	const { start, text } = odd ?? moved ?? (hasMovedUp ? above : line);
	return errorAt(start, t('the indentation of this line does not match the lines around it.'), text.length);
}

/** Whether a field or item starts in the column of an open map or list of its type, or is the first below its parent. */
function fits(lines: readonly Line[], index: number): boolean {
	const [above, line] = [lines[index - 1], lines[index]];
	if (!above || !line || !(hasKey.test(line.text) || isItem.test(line.text))) {
		return true;
	}
	const isDash = isItem.test(line.text);
	if (
		opens.test(above.text) &&
		line.column + Number(isDash) > (hasKey.test(above.text) ? above.keyColumn : above.column)
	) {
		return true;
	}
	return parentsOf(lines, index).some(({ text, column, keyColumn }) =>
		isDash ? isItem.test(text) && column === line.column : hasKey.test(text) && keyColumn === line.column,
	);
}

/** The line above and those that it is nested in, from the inside. */
function parentsOf(lines: readonly Line[], index: number): Line[] {
	const parents: Line[] = [];
	for (const line of lines.slice(0, index).reverse()) {
		const last = parents.at(-1);
		if (
			!last ||
			line.column < last.column ||
			(line.column === last.column && isItem.test(last.text) && !isItem.test(line.text))
		) {
			parents.push(line);
		}
	}
	return parents;
}
