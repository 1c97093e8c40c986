/** A cursor that rests this long ends the typing. */
export const restMs = 1000;

/** Lines from 0, both inclusive. */
export interface Lines {
	readonly first: number;
	readonly last: number;
}

/** The lines that the last key or completion wrote. */
export interface Typing extends Lines {
	/** The last key was Enter: the line above is finished, but the file is not. */
	readonly isNewLine: boolean;
}

/** Replaces a range in these lines of the former text. */
export interface LineEdit extends Lines {
	readonly text: string;
}

/** What is being typed after the edits of one step. Undefined if they are not at the cursor, or rewrite several lines. */
export function typingAfterEdits(edits: readonly LineEdit[], cursorLine: number): Typing | undefined {
	const own = edits.find(({ first, last, text }) => {
		const isAtCursor = first <= cursorLine && cursorLine <= Math.max(last, first + countLineEnds(text));
		return isAtCursor && (first === last || !text.trimStart().includes('\n'));
	});
	if (!own) {
		return undefined;
	}
	const last = own.first + countLineEnds(own.text);
	const isNewLine = last > own.first && own.text.trim() === '';
	return { first: isNewLine ? last : own.first, last, isNewLine };
}

/** Undefined if the cursor has left the lines. */
export function typingAfterMove(typing: Typing, cursorLine: number): Typing | undefined {
	return typing.first <= cursorLine && cursorLine <= typing.last ? typing : undefined;
}

function countLineEnds(text: string): number {
	return text.split('\n').length - 1;
}
