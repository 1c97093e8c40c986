/** A part of a text, by its offset. */
export interface Piece {
	readonly start: number;
	readonly text: string;
}

/** One object or one list, before it is parsed. */
export interface SplitDocument {
	readonly format: 'yaml' | 'json';
	/** The whole document, or what is left of a list without its items. */
	readonly rest: Piece;
	/** Undefined if it is not a list. */
	readonly items: readonly Piece[] | undefined;
	/** Its start or its end is missing. An item that is cut is not among `items`. */
	readonly isCut: boolean;
}

/** Returns the line of each offset, from 0. Offsets must not decrease. */
export function createLineCounter(text: string): (offset: number) => number {
	let [end, line] = [text.indexOf('\n'), 0];
	return offset => {
		for (; end >= 0 && end < offset; line++) {
			end = text.indexOf('\n', end + 1);
		}
		return line;
	};
}

/** More than Kubernetes supports of any kind. */
export const maxItems = 500_000;
