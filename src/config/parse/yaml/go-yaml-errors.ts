import {
	isAlias,
	isCollection,
	isMap,
	isNode,
	isPair,
	isScalar,
	isSeq,
	type Document,
	type Node,
	type Pair,
	type Scalar,
	type YAMLSeq,
} from 'yaml';
import { t } from '../../../base/localize.ts';
import type { StrayText } from '../../../model/fix.ts';
import { anchorsOf, type Anchors } from '../anchors.ts';
import type { Range } from '../source.ts';
import { lastFrom, spansOf, startOfLine, type Span } from './yaml-spans.ts';

export interface SyntaxError extends Range {
	readonly message: string;
	readonly stray?: StrayText;
}

export function errorAt(start: number, message: string, length = 1): SyntaxError {
	return { message, start, end: start + length };
}

/** What go-yaml rejects in the nodes of a document, and the YAML library accepts. */
export function errorsInNodes(document: Document, text: string): SyntaxError[] {
	const anchors = anchorsOf(document);
	const errors: SyntaxError[] = [];
	// Runs for every document: `visit` of the library is several times slower.
	const walk = (node: unknown, isInFlow: boolean): void => {
		const error = isPair(node)
			? errorOfPair(node, isInFlow, text, anchors)
			: isNode(node) && errorOfNode(node, isInFlow, text, anchors);
		if (error) {
			errors.push(error);
		}
		if (isPair(node)) {
			walk(node.key, isInFlow);
			walk(node.value, isInFlow);
		} else if (isCollection(node)) {
			for (const item of node.items) {
				walk(item, isInFlow || node.flow === true);
			}
		}
	};
	walk(document.contents, false);
	return errors;
}

function errorOfPair({ key, value }: Pair, isInFlow: boolean, text: string, anchors: Anchors): SyntaxError | undefined {
	if (!isNode(key) || !key.range) {
		return undefined;
	}
	const [start, end] = key.range;
	if (isCollection(key) || start === end) {
		return errorAt(start, t('a key must be text. Check the brackets and colons in this line.'));
	}
	if (isScalar(key) && key.type === 'PLAIN' && key.source === '<<') {
		const merged = anchors.follow(value);
		const isValid = isMap(merged) || (isSeq(value) && value.items.every(item => isMap(anchors.follow(item))));
		return isValid || merged === undefined ? undefined : errorAt(start, t('the value of "<<" must be a map.'), 2);
	}
	return isInFlow && isNode(value) ? findFlowError(key, value, text) : undefined;
}

/** For a pair in brackets. */
function findFlowError(key: Node, value: Node, text: string): SyntaxError | undefined {
	if (!key.range || !value.range) {
		return undefined;
	}
	const [start, end] = key.range;
	const beforeValue = text.slice(start, value.range[0]);
	if (isScalar(key) && key.type === 'PLAIN' && beforeValue.endsWith(':') && isCollection(value)) {
		return { ...errorAt(end, t('a space is missing after the colon.')), stray: 'colon' };
	}
	const isOnOneLine = !text.slice(start, end).includes('\n') && !/^[ \t\r]*\n/.test(beforeValue.slice(end - start));
	return isOnOneLine || text.startsWith('? ', start - 2)
		? undefined
		: errorAt(start, t('a comma or a colon is missing after this text.'));
}

function errorOfNode(node: Node, isInFlow: boolean, text: string, anchors: Anchors): SyntaxError | undefined {
	const start = node.range?.[0] ?? 0;
	if (isAlias(node)) {
		return anchors.follow(node) === undefined
			? errorAt(start, t('this alias has no anchor. A text that begins with * needs quotes.'), node.source.length + 1)
			: undefined;
	}
	if (node.anchor !== undefined && /^[\w-]*[^\w:?%@`-]/.test(node.anchor)) {
		const at = text.lastIndexOf(`&${node.anchor}`, start);
		return errorAt(at, t('the name of an anchor can contain only letters, digits, "-" and "_".'));
	}
	// The comma or bracket after a tag is read as part of it.
	if (isInFlow && node.tag !== undefined && /\S/.test(text.charAt(start - 1))) {
		return errorAt(start - 1, t('in brackets, a text that begins with "!" or ":" or contains "?" needs quotes.'));
	}
	return isScalar(node) ? errorOfScalar(node, isInFlow, text) : isSeq(node) ? errorOfList(node, text) : undefined;
}

/** A comment with less indentation ends a block scalar. The YAML library takes the rest of the block for the next item. */
function errorOfList({ items }: YAMLSeq, text: string): SyntaxError | undefined {
	for (const [index, item] of items.entries()) {
		const next = items[index + 1];
		if (isScalar(item) && item.type?.startsWith('BLOCK') && item.range && isNode(next) && next.range) {
			const between = text.slice(item.range[1], next.range[0]);
			if (between.includes('#') && !/^ *-/m.test(between)) {
				return errorAt(
					item.range[1] + between.indexOf('#'),
					t('this comment ends the text above it. Indent it like the text.'),
				);
			}
		}
	}
	return undefined;
}

function errorOfScalar({ type, range, source = '' }: Scalar, isInFlow: boolean, text: string): SyntaxError | undefined {
	const [start = 0, end = 0] = range ?? [];
	if (type === 'PLAIN' && isInFlow && /^:|.\?/.test(source)) {
		return errorAt(
			start,
			t('in brackets, a text that begins with "!" or ":" or contains "?" needs quotes.'),
			end - start,
		);
	}
	// Escapes make the written text longer than its value and two quotes.
	if (type !== 'QUOTE_DOUBLE' || end - start === source.length + 2) {
		return undefined;
	}
	const escapes = text.slice(start, end).matchAll(/\\(?:(\/|u[dD][89a-fA-F])|[^])/g);
	const unknown = [...escapes].find(match => match[1] !== undefined);
	return unknown && errorAt(start + unknown.index, t('this escape sequence is valid only in JSON.'), 2);
}

const control = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u0084\u0086-\u009f\ufffe\uffff]/;
/** In the indentation, or after a dash. */
const leadingTab = /^ *(?:- +)*-?\t/gm;

/** The first control character, also in a comment, and the first tab that go-yaml does not take for white space. */
export function errorsInText(text: string): SyntaxError[] {
	const at = text.search(control);
	const [tab] = findWrongTabs(text);
	return [
		...(at < 0 ? [] : [errorAt(at, t('it contains a control character.'))]),
		...(tab === undefined
			? []
			: [{ ...errorAt(tab, t('a tab is not allowed here. Use spaces.')), stray: 'tab' as const }]),
	];
}

/** The offset of the first tab in each line whose indentation has one. */
export function findWrongTabs(text: string): number[] {
	const tabs = text.includes('\t')
		? [...text.matchAll(leadingTab)].map(match => match.index + match[0].length - 1)
		: [];
	const spans = tabs.length > 0 ? spansOf(text) : [];
	return tabs.filter(each => !isTabAllowed(text, each, lastFrom(spans, each)));
}

/** `span` is the last value that starts before the tab. */
function isTabAllowed(text: string, at: number, span: Span | undefined): boolean {
	if (!span || at >= span.end) {
		return false;
	}
	const column = at - startOfLine(text, at);
	switch (span.kind) {
		case 'quoted':
			return true;
		case 'plain':
			return column > span.indent;
		case 'block':
			return column >= textIndentOf(span, text, at);
		case 'flow':
			// Only the white space after an unquoted text must be indented with spaces.
			return column > span.indent || /(?:[[\]{},:"']|\s#.*)$/.test(lineBefore(text, at));
	}
}

/** The column from which a block scalar has its text. Unless a number sets it, the first line does, and it ends at a tab. */
function textIndentOf({ start, indent }: Span, text: string, tab: number): number {
	const header = /^[|>][-+]?(\d?)[^\n]*(?:\n *\r?)*?\n( *)(?=[^ \r\n])/;
	const [whole = '', set = '', spaces = ''] = header.exec(text.slice(start)) ?? [];
	return set !== '' ? Math.max(indent, 0) + Number(set) : start + whole.length === tab ? Infinity : spaces.length;
}

function lineBefore(text: string, at: number): string {
	const end = startOfLine(text, at) - 1;
	return text.slice(startOfLine(text, end), end).trimEnd() || ',';
}
