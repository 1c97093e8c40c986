import { markedName } from '../../base/placeholder.ts';
import type { Range } from './source.ts';
import { endOfLine, spanAt, spansOf, startOfLine } from './yaml/yaml-spans.ts';

/** Control flow of Go and Helm, Jinja, Terraform and ERB templates. The group is the keyword, if there is one. */
const controlFlow =
	/\{\{-?\s*(if|else|end|range|with|define|block|template|include|tpl|\/\*)(?![\w.:])|\{%[-+]?\s*(\w*)|%\{[-~]?\s*(if|else|endif|for|endfor)\b|<%(?!=)/g;
const ytt = /^[ \t]*#@(?![\w/]*@)/m;
const marks = /\{\{|\{%|%\{|<%|#@/;
/** Expressions that write several lines, or comments of Jinja. */
const writesLines = /\{\{[^{}\n]{0,300}\b(?:n?indent|toYaml|to_(?:nice_)?yaml)\b|^[ \t]*\{#/gm;

/** Whether a text in a format other than YAML has control flow, so that a program must render it first. */
export function isTemplate(text: string): boolean {
	return marks.test(text) && (text.search(controlFlow) >= 0 || ytt.test(text));
}

export function hasAnnotations(text: string): boolean {
	return ytt.test(text);
}

/** Placeholders that are not valid TOML: `a = ${A}`, `a = @A@`, `<%= a %>`. */
const gap = /\$\{|\$\(|%\{|<%=/;

/** Whether a placeholder can be the reason for a syntax error: it is in the same line, or the file has many braces. */
export function mayBeTemplate(text: string, offset: number): boolean {
	const line = text.slice(startOfLine(text, offset), endOfLine(text, offset));
	return /^[^#\r\n\u2028\u2029]*\{\{/m.test(text) || gap.test(line) || markedName.test(line);
}

/**
 * The YAML documents whose structure depends on a template: they have a directive outside of values, or are between the
 * start and the end of one. The annotations of ytt apply to the whole file.
 */
export function templatesAmong<T extends { readonly text: string }>(documents: readonly T[]): ReadonlySet<T> {
	const templates = new Set<T>();
	let depth = 0;
	for (const document of documents) {
		const directives = marks.test(document.text) ? structuralDirectives(document.text) : [];
		if (directives.includes('#@')) {
			return new Set(documents);
		}
		if (depth > 0 || directives.length > 0) {
			templates.add(document);
		}
		depth = Math.max(0, depth + depthOf(directives));
	}
	return templates;
}

/** How many blocks these keywords leave open. */
function depthOf(keywords: readonly string[]): number {
	const opened = keywords.filter(word => /^(?:if|range|with|define|block|for|macro|raw)$/.test(word));
	return opened.length - keywords.filter(word => word.startsWith('end')).length;
}

/** The keywords of the directives that are not part of a value. */
function structuralDirectives(text: string): string[] {
	const scalars = spansOf(text).filter(({ kind }) => kind === 'quoted' || kind === 'block');
	const found: string[] = [];
	/** A block that starts and ends in one run of comment lines can only write comments. */
	let inComment: string[] = [];
	const endComment = (): void => {
		const isClosed =
			depthOf(inComment) === 0 && /^end/.test(inComment.at(-1) ?? '') && depthOf(inComment.slice(0, 1)) > 0;
		found.push(...(isClosed ? [] : inComment));
		inComment = [];
	};
	let line: Range = { start: 0, end: -1 };
	while (line.end < text.length) {
		line = { start: line.end + 1, end: endOfLine(text, line.end + 1) };
		const { start } = line;
		const written = text.slice(start, line.end);
		const isOutside = ({ index }: { readonly index: number }): boolean => !spanAt(scalars, start + index);
		const directives = [...written.matchAll(controlFlow)].filter(isOutside);
		const keywords = directives.map(match => match[1] ?? match[2] ?? match[3] ?? '');
		const before = written.slice(0, directives[0]?.index);
		const startsLine = /^[\s#]*$/.test(before);
		const isInValue =
			depthOf(keywords) === 0 &&
			!keywords.some(word => /^(?:template|include|tpl|else|)$/.test(word) && keywords.length === 1);
		const isComment = /^\s*#/.test(written);
		if (!isComment) {
			endComment();
		}
		if (directives.length > 0 && (startsLine || (!isInValue && !/(?:^|\s)#/.test(before)))) {
			(isComment ? inComment : found).push(...keywords);
		} else if (ytt.test(written) && isOutside({ index: 0 })) {
			found.push('#@');
		} else if (!isComment && [...written.matchAll(writesLines)].some(isOutside)) {
			found.push('');
		}
	}
	endComment();
	return found;
}
