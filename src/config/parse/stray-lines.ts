import { t } from '../../base/localize.ts';
import type { StrayText } from '../../model/fix.ts';
import { errorAt, type SyntaxError } from './yaml/go-yaml-errors.ts';
import type { Range } from './source.ts';
import { spanAt, spansOf } from './yaml/yaml-spans.ts';

type StrayLine = Extract<StrayText, 'fence' | 'comment'>;

const patterns: Readonly<Record<StrayLine, RegExp>> = {
	fence: /^(\uFEFF? {0,3})(?:`{3,}|~{3,})[\w -]{0,40}$/gm,
	comment: /^(\uFEFF?[ \t]*)\/\/.*/gm,
};

/** Lines that came with a copy from Markdown, or comments of another language. Not those in the text of a value. */
export function findStrayLines(text: string, stray: StrayLine): Range[] {
	const found = [...text.matchAll(patterns[stray])].map(({ 0: line, 1: indent = '', index }) => ({
		start: index + indent.length,
		end: index + line.length,
	}));
	const values = found.length > 0 ? spansOf(text).filter(({ kind }) => kind === 'block' || kind === 'quoted') : [];
	return found.filter(({ start }) => !spanAt(values, start));
}

/** The first Markdown fence, as the cause of a syntax error. */
export function findFenceError(text: string): SyntaxError | undefined {
	return toError(text, 'fence', t('this line is a Markdown code fence, not a part of the configuration.'));
}

/** The first `//` comment, as the cause of a syntax error. */
export function findCommentError(text: string): SyntaxError | undefined {
	const message = /^\s*(?:\/\/.*\n\s*)*[[{]/.test(text)
		? t('JSON has no comments.')
		: t('a comment starts with "#", not with "//".');
	return toError(text, 'comment', message);
}

function toError(text: string, stray: StrayLine, message: string): SyntaxError | undefined {
	const [line] = findStrayLines(text, stray);
	return line && { ...errorAt(line.start, message, line.end - line.start), stray };
}
