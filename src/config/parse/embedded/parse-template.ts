import { isNode, visit, type Document } from 'yaml';
import { parseWithPlaceholders } from '../placeholders.ts';
import type { Range } from '../source.ts';
import type { JudgedDocument } from '../yaml/as-kubernetes.ts';
import { endOfLine } from '../yaml/yaml-spans.ts';
import { findDirectives, isWithin, listBranches, toVariable, type Branch, type Directive } from './directives.ts';

const conditional = new WeakSet<object>();

/** Whether a template can leave out this key or list item. */
export function isConditional(node: unknown): boolean {
	return isNode(node) && conditional.has(node);
}

/** Each node is compared with each of them. */
const maxDirectives = 1000;

/**
 * Parses one document of a template as if all its conditions held. Undefined if that is no valid YAML: the mistake can then
 * be in a rendering that never occurs.
 */
export function parseTemplate(text: string): readonly JudgedDocument[] | undefined {
	const directives = findDirectives(text);
	if (directives.length > maxDirectives) {
		return undefined;
	}
	const literal = directives.reduce((rest, each) => blank(rest, each, each.role === 'lines'), text);
	const [kind] = findKinds(literal);
	if (kind === undefined || directives.some(each => shiftsLine(literal, each))) {
		return undefined;
	}
	const branches = listBranches(directives, text.length);
	// The document exists only in the branches around its kind, so their alternatives are no part of it.
	const taken = branches.filter(each => isWithin(each, kind));
	const optional = branches.filter(each => !taken.includes(each));
	const excluded = optional.filter(({ block }) => taken.some(each => each.block === block));
	const own = excluded.reduce((rest, each) => blank(rest, each), literal);
	const others = optional.filter(
		each => !excluded.some(outer => isWithin(outer, each.start)) && each.end - each.start > 3,
	);
	// Two alternatives need not fit together, such as a list and a map. A directive can also indent the line after it.
	for (const hidden of [[], others.filter(({ isFirst }) => !isFirst), others]) {
		const rendering = hidden.reduce((rest, each) => blank(rest, each, true), own);
		const documents = findKinds(rendering).length === 1 ? parseWithPlaceholders(rendering) : undefined;
		if (documents?.every(({ errors }) => errors.length === 0) && rendering.includes('apiVersion')) {
			documents.forEach(({ document }) => markBranches(document, optional, directives));
			return documents;
		}
	}
	return undefined;
}

/** The offsets of the lines with the `kind` of a document. */
export function findKinds(text: string): number[] {
	const lines = [...text.matchAll(/^( *)kind:/gm)];
	const shortest = lines.reduce((least, [line]) => Math.min(least, line.length), Infinity);
	return lines.filter(([line]) => line.length === shortest).map(({ index }) => index);
}

function blank(text: string, { start, end }: Range, isUnknown = false): string {
	const written = text.slice(start, end);
	return text.slice(0, start) + (isUnknown ? toVariable(written) : written.replace(/[^\r\n]/g, ' ')) + text.slice(end);
}

/** Text after a directive is written in another column than the one that it has in the file. */
function shiftsLine(literal: string, { end }: Directive): boolean {
	return /^\s*[^\s#]/.test(literal.slice(end, endOfLine(literal, end)));
}

function markBranches(document: Document, branches: readonly Branch[], directives: readonly Directive[]): void {
	visit(document, {
		Node(_key, node) {
			const [start = 0, end = 0] = node.range ?? [];
			if (branches.some(each => isWithin(each, start))) {
				conditional.add(node);
			}
			if ('value' in node && directives.some(each => start < each.start && each.start < end)) {
				node.value = node.source = '${_}';
			}
		},
	});
}
