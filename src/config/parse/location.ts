import { memoize } from '../../base/memoize.ts';
import type { Location } from '../../model/finding.ts';
import type { ManifestSet } from './manifest-set.ts';
import type { Place, SourceFile } from './source.ts';

/** Converts offsets to lines and columns, as in editors and SARIF. Lines end at LF, CRLF or CR. */
export function locationOf(place: Place, set: ManifestSet): Location {
	const source = sourceFileOf(place.path, set);
	const start = positionIn(source, place.start);
	const end = positionIn(source, place.end);
	return { file: place.path, line: start.line, column: start.column, endLine: end.line, endColumn: end.column };
}

const nothing: SourceFile = { path: '', text: '' };

const sourcesOf = memoize(
	({ files }: ManifestSet) => new Map(files.toReversed().map(({ source }) => [source.path, source])),
);

export function sourceFileOf(path: string, set: ManifestSet): SourceFile {
	return sourcesOf(set).get(path) ?? nothing;
}

/** Cached: hundreds of findings can be in one file. */
export const lineStartsOf = memoize(({ text }: SourceFile): readonly number[] => {
	const starts = [0];
	for (const lineEnd = /\r\n?|\n/g; lineEnd.test(text);) {
		starts.push(lineEnd.lastIndex);
	}
	return starts;
});

/** 1-based, columns in UTF-16 units, without the byte order mark. */
export function positionIn(source: SourceFile, offset: number): { readonly line: number; readonly column: number } {
	const starts = lineStartsOf(source);
	let [low, high] = [0, starts.length - 1];
	while (low < high) {
		const middle = Math.ceil((low + high) / 2);
		[low, high] = (starts[middle] ?? 0) <= offset ? [middle, high] : [low, middle - 1];
	}
	const mark = low === 0 && offset > 0 && source.text.startsWith('\uFEFF') ? 1 : 0;
	return { line: low + 1, column: offset - (starts[low] ?? 0) - mark + 1 };
}
