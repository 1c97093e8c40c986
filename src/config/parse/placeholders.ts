import { isMap, isNode, isScalar, isSeq, type Document, type Scalar } from 'yaml';
import { markedName } from '../../base/placeholder.ts';
import { parseAsKubernetes, type JudgedDocument } from './yaml/as-kubernetes.ts';
import { mistakeBehind } from './mistake.ts';
import type { Range } from './source.ts';
import { endOfLine, lastFrom, spanAt, spansOf, startOfLine, type Span } from './yaml/yaml-spans.ts';

/** Variables of clusterctl and envsubst, whose default can have several lines, and expressions of template languages. */
const expression =
	/\$\{\w+:?[-=+?](?:[^{}]|\{[^{}]*\}){0,4000}\}|\$\{[^{}\n]+\}|\{\{(?![\w-]+: )(?:[^{}]|\{[^{}\n]*\}){1,500}\}\}|\{%[^%\n]*%\}|%\{[^{}\n]*\}|<%=[^%\n]*%>|\$\([^()\n]*\)/;
const placeholder = new RegExp(`${expression.source}|${markedName.source}`, 'g');
/** A default that YAML would take for structure, possibly without an error. */
const structuredDefault = /\$\{\w+:?[-=+][^{}\n]{0,500}(?:\n|: | #)/;

interface Placeholder extends Range {
	readonly written: string;
	/** Of the same length, and valid in any scalar; only spaces if the placeholder stands for whole lines. */
	readonly mask: string;
}

const open = new WeakSet<object>();

/** Whether a placeholder in a line of its own can add entries to this map or list. */
export function isOpenCollection(node: object): boolean {
	return open.has(node);
}

/**
 * Parses YAML in which a program replaces placeholders first. Returns undefined if it is not valid, and the text that is
 * inserted may be what it lacks.
 */
export function parseWithPlaceholders(text: string): readonly JudgedDocument[] | undefined {
	const asWritten = parseAsKubernetes(text);
	const found = firstError(asWritten) === undefined && !structuredDefault.test(text) ? [] : placeholdersIn(text);
	const parts = found.map(({ start, mask }, index) => text.slice(found[index - 1]?.end, start) + mask);
	const masked = parts.join('') + text.slice(found.at(-1)?.end);
	const documents = found.length === 0 ? asWritten : parseAsKubernetes(masked);
	const error = firstError(documents);
	if (error !== undefined && mayBeInserted(masked, found, error)) {
		return undefined;
	}
	if (found.length > 0) {
		documents.forEach(({ document }) => restore(document, found));
	}
	const broken = documents.find(({ errors }) => errors.length > 0);
	return documents.map(each => {
		const [first] = each.errors;
		// Only the first error of a document is reported: it often causes the others.
		return first ? { ...each, errors: [each === broken ? mistakeBehind(first, masked) : first] } : each;
	});
}

function firstError(documents: readonly JudgedDocument[]): number | undefined {
	return documents.find(({ errors }) => errors.length > 0)?.errors[0]?.start;
}

function placeholdersIn(text: string): Placeholder[] {
	const matches = [...text.matchAll(placeholder)];
	const blocks = matches.length > 0 ? blocksOf(text) : [];
	const found = matches
		.filter(({ index }) => !spanAt(blocks, index))
		.map(({ 0: written, index: start }) => {
			const mask = `$_${written.slice(2).replace(/\W/g, '_')}`;
			return { start, end: start + written.length, written, mask };
		});
	// Runs of placeholders with only spaces between them.
	const runs: Placeholder[][] = [];
	for (const [index, each] of found.entries()) {
		const isJoined = index > 0 && /^[ \t]*$/.test(text.slice(found[index - 1]?.end, each.start));
		runs[runs.length - (isJoined ? 1 : 0)] ??= [];
		runs.at(-1)?.push(each);
	}
	return runs.flatMap(run =>
		startsLine(text, run[0]?.start ?? 0) && endsLine(text, run.at(-1)?.end ?? 0)
			? run.map(each => ({ ...each, mask: ' '.repeat(each.mask.length) }))
			: run,
	);
}

function blocksOf(text: string): Span[] {
	return spansOf(text).filter(({ kind }) => kind === 'block');
}

function startsLine(text: string, at: number): boolean {
	const start = /(?<=(?:^|\n)[ \t]*)/y;
	start.lastIndex = at;
	return start.test(text);
}

function endsLine(text: string, at: number): boolean {
	return /^[ \t]*(?:[\r\n]|$|[ \t]#)/.test(text.slice(at));
}

/** Whether the text that replaces a placeholder can be what is missing at an error. */
function mayBeInserted(masked: string, found: readonly Placeholder[], error: number): boolean {
	const from = startOfLine(masked, masked.slice(0, startOfLine(masked, error)).trimEnd().length);
	const to = endOfLine(masked, error);
	// It can start with indentation, a key or a comma, unless it is a value.
	const isStructure = ({ start, end }: Range): boolean =>
		start >= from &&
		start <= to &&
		(start === error ? !/[-:] +$/.test(masked.slice(from, start)) : startsLine(masked, start) && masked[end] !== ':');
	const isHelm = found.some(({ written }) => /^\{\{.*\.(?:Values|Release|Chart)\b/.test(written));
	const isUnclosed = /(?:^|[ \t])\{\{[-\s.$]/m.test(masked.slice(from, to).replace(/(?:^|\s)#.*/gm, ''));
	// An open quote ends at the next one, which can be the one before a placeholder.
	const quoted = spanAt(spansOf(masked), error - 1);
	const isAfterOpenQuote = quoted?.kind === 'quoted' && quoted.start < startOfLine(masked, error);
	// A shell removes the quotes of `"$size"Mi`.
	const isForShell = /"\$\w+"\S|\S"\$\w+"/.test(masked.slice(startOfLine(masked, error), to));
	return (
		isHelm ||
		isForShell ||
		(!isAfterOpenQuote && found.some(isStructure)) ||
		(isUnclosed && !spanAt(blocksOf(masked), from))
	);
}

/** Puts the placeholders back into their scalars, and marks what those in lines of their own can extend. */
function restore(document: Document, found: readonly Placeholder[]): void {
	const lines = found.filter(({ mask }) => mask.startsWith(' '));
	const indexes = new Map(found.map((each, index) => [each, index]));
	const unmask = (node: Scalar, [start, end]: readonly number[]): void => {
		const last = lastFrom(found, (end ?? 0) - 1);
		for (let index = (last && indexes.get(last)) ?? -1; (found[index]?.start ?? -1) >= (start ?? 0); index--) {
			const { mask = '', written = '' } = found[index] ?? {};
			const value = String(node.value);
			const at = mask.startsWith(' ') ? -1 : value.lastIndexOf(mask);
			node.value = node.source =
				at < 0 ? value + written : value.slice(0, at) + written + value.slice(at + mask.length);
		}
	};
	/** `from` and `to` enclose the node with its key, up to the next entry. */
	const walk = (node: unknown, from: number, to: number): void => {
		const last = lastFrom(lines, to - 1);
		const line = last && last.start >= from ? last : undefined;
		if (isScalar(node)) {
			unmask(node, node.range ?? []);
			if (line && node.value === null) {
				node.value = node.source = line.written;
			}
		} else if (isMap(node) || isSeq(node)) {
			const items = isMap(node) ? node.items : node.items.map(value => ({ key: undefined, value }));
			const starts = items.map(({ key, value }) => startOf(key) ?? startOf(value) ?? from);
			if (line) {
				open.add(node);
			}
			for (const [index, { key, value }] of items.entries()) {
				walk(key, 0, 0);
				walk(value, starts[index] ?? from, starts[index + 1] ?? to);
			}
		}
	};
	walk(document.contents, 0, Infinity);
}

function startOf(node: unknown): number | undefined {
	return isNode(node) ? node.range?.[0] : undefined;
}
