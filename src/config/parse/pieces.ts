import { formatBytes } from '../../base/bytes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { mayBeConfiguration } from '../analysis/size.ts';
import { listItemsOf } from './list-items.ts';
import type { Range } from './source.ts';

/** A part of a text that is parsed separately. */
export interface Piece {
	readonly start: number;
	readonly text: string;
}

/** Parsing takes about a hundred times the memory of the text. The API server accepts objects of up to 3 MiB. */
const maxPieceLength = 8 * 1024 * 1024;
const maxWholeListLength = 256 * 1024;

/**
 * Splits YAML before each separator and its directives, and a long `List` before each item. Throws `ExpectedError` for a
 * document that is too long to parse, unless it is unrelated.
 */
export function piecesOf(text: string): Piece[] {
	const cuts = [...text.matchAll(/^(?:%.*\r?\n(?:(?:[#%].*)?\r?\n){0,20})?---(?=\s|$)/gm)]
		.map(match => match.index)
		.filter(index => text[index - 1] === '\n');
	const starts = [0, ...cuts];
	return starts
		.map((start, index) => ({ start, text: text.slice(start, starts[index + 1] ?? text.length) }))
		.flatMap(piece => (piece.text.length > maxWholeListLength && itemsOf(piece)) || [piece])
		.filter(piece => {
			if (piece.text.length > maxPieceLength && mayBeConfiguration(piece.text)) {
				throw new ExpectedError(t('One document is larger than {0}.', formatBytes(maxPieceLength)));
			}
			return piece.text.length <= maxPieceLength;
		});
}

/** A space in place of its dash makes an item a document with the same offsets. */
function itemsOf({ start, text }: Piece): Piece[] | undefined {
	return listItemsOf(text)?.map(item => ({
		start: start + item.start,
		text: text.slice(item.start, item.end).replace(/^( *)-/, '$1 '),
	}));
}

export function shiftBy(start: number): (range: Range) => Range {
	return range => ({ start: range.start + start, end: range.end + start });
}

/** For Kubernetes, CR alone ends a line, and a comment can follow a separator directly, except in the first line. Keeps all offsets. */
export function withPlainBreaks(text: string): string {
	// A text that was cut in the middle of CRLF ends with CR.
	return text
		.replace(/\r$/, '')
		.replace(/\r(?!\n)/g, '\n')
		.replace(/(?<=\n)---#.*/g, line => '---'.padEnd(line.length));
}
