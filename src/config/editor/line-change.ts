/** The lines between the common start and the common end of two texts. */
export interface Change {
	readonly start: number;
	readonly removed: readonly string[];
	readonly added: readonly string[];
}

export function changeBetween(before: readonly string[], after: readonly string[]): Change {
	const most = Math.min(before.length, after.length);
	// The last line gets its CR only with the line after it.
	const isSame = (a = '', b = ''): boolean => a.trimEnd() === b.trimEnd();
	let start = 0;
	while (start < most && isSame(before[start], after[start])) {
		start++;
	}
	let tail = 0;
	while (tail < most - start && isSame(before.at(-1 - tail), after.at(-1 - tail))) {
		tail++;
	}
	return { start, removed: before.slice(start, before.length - tail), added: after.slice(start, after.length - tail) };
}

/** How far a line has moved; undefined if it has changed. */
export function shiftOf(line: number, { start, removed, added }: Change): number | undefined {
	const text = removed[line - start];
	if (text === undefined) {
		return line < start ? 0 : added.length - removed.length;
	}
	// Between two edits, such as those of two cursors.
	const at = added.indexOf(text);
	const isUnique = at >= 0 && at === added.lastIndexOf(text) && removed.indexOf(text) === removed.lastIndexOf(text);
	return isUnique ? start + at - line : undefined;
}
