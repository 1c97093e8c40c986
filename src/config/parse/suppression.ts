import { memoize } from '../../base/memoize.ts';
import { lineStartsOf, positionIn, sourceFileOf } from './location.ts';
import type { ManifestSet } from './parse.ts';
import type { Place, Range, SourceFile } from './source.ts';

/** Whether a comment in the file suppresses the check at a place. */
export function isSuppressed(check: string, place: Place, set: ManifestSet, message?: string): boolean {
	return suppressionOf(check, place, set, message) !== undefined;
}

/**
 * Line number of the comment that suppresses a check at a place, from 1: `# quorum-ignore: id, id` on the same line or
 * alone on the line above, or `# quorum-ignore-file: id, id` anywhere in the file. Also supports the comment of the
 * YAML language server: `# yaml-language-server-disable` above the line, for all messages or for those that contain
 * certain words.
 */
export function suppressionOf(check: string, place: Place, set: ManifestSet, message = ''): number | undefined {
	const source = sourceFileOf(place.path, set);
	if (!hasComments(source)) {
		return undefined;
	}
	const starts = lineStartsOf(source);
	const lineAt = (index: number) => source.text.slice(starts[index] ?? 0, starts[index + 1]).replace(/\r?\n$/, '');
	const names = (index: number, comment: RegExp) => index >= 0 && idsIn(lineAt(index), comment).includes(check);
	const lineOf = (offset: number) => positionIn(source, offset).line - 1;
	const commentFor = (line: number) =>
		names(line, behind) ? line : names(line - 1, ofNextLine) ? line - 1 : undefined;
	const line = lineOf(place.start);
	const found =
		commentFor(line) ??
		(isDisabled(lineAt(line - 1), `${check} ${message}`) ? line - 1 : undefined) ??
		findCommandWords(place, set)
			.map(({ start }) => commentFor(lineOf(start)))
			.find(index => index !== undefined) ??
		fileCommentLines(source).find(index => names(index, ofFile));
	return found === undefined ? undefined : found + 1;
}

/** A missing flag concerns the whole command, so the comment can be at any of its words. */
function findCommandWords({ path, start, isExact }: Place, { files }: ManifestSet): Range[] {
	const descriptions = isExact ? [] : (files.find(({ source }) => source.path === path)?.descriptions ?? []);
	return descriptions
		.filter(({ home }) => home.start === start)
		.flatMap(({ program, settings }) => [...(program ? [program] : []), ...settings.map(({ range }) => range)]);
}

/** Fast test whether the file has such a comment, because every finding needs it. */
const hasComments = memoize(({ text }: SourceFile) => /quorum-ignore|yaml-language-server-disable/.test(text));

/** The lines, from 0, that may have a comment for the whole file. */
const fileCommentLines = memoize((source: SourceFile): readonly number[] =>
	[...source.text.matchAll(/quorum-ignore-file:/g)].map(({ index }) => positionIn(source, index).line - 1),
);

const behind = /(?:^|\s)[#;]\s*quorum-ignore:(.*)$/;
const ofNextLine = /^\s*[#;]\s*quorum-ignore:(.*)$/;
const ofFile = /(?:^|\s)[#;]\s*quorum-ignore-file:(.*)$/;

/** Text after the IDs is an explanation. */
function idsIn(line: string | undefined, comment: RegExp): string[] {
	const list = comment.exec(line ?? '')?.[1] ?? '';
	return list.split(',').map(id => id.trim().split(/\s/)[0] ?? '');
}

/** Like the YAML language server: without words, it suppresses all messages. */
function isDisabled(line: string | undefined, about: string): boolean {
	const words = /^\s*#\s*yaml-language-server-disable\b(.*)$/.exec(line ?? '')?.[1];
	const parts = (words ?? '').split(',').filter(part => part.trim() !== '');
	const text = about.toLowerCase();
	return words !== undefined && (parts.length === 0 || parts.some(part => text.includes(part.trim().toLowerCase())));
}
