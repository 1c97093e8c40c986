import { changeBetween } from './line-change.ts';

export interface MarkedLine {
	readonly mark: ' ' | '-' | '+';
	readonly text: string;
}

/** Bounds the work for a file that is rewritten: the rest is then one block. */
const maxBlocks = 100;

export function splitLines(text: string): string[] {
	return text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
}

/** Two edits are told apart by a line between them that both texts have once. */
export function compareLines(before: readonly string[], after: readonly string[], blocks = maxBlocks): MarkedLine[] {
	const { start, removed, added } = changeBetween(before, after);
	const [inRemoved, inAdded] = [findUnique(removed), findUnique(added)];
	const common = blocks > 0 ? removed.find(text => inRemoved.has(text) && inAdded.has(text)) : undefined;
	const middle =
		common === undefined
			? [...markAll('-', removed), ...markAll('+', added)]
			: [
					...markAll('-', removed.slice(0, removed.indexOf(common))),
					...markAll('+', added.slice(0, added.indexOf(common))),
					...compareLines(removed.slice(removed.indexOf(common)), added.slice(added.indexOf(common)), blocks - 1),
				];
	return [...markAll(' ', before.slice(0, start)), ...middle, ...markAll(' ', before.slice(start + removed.length))];
}

function findUnique(lines: readonly string[]): Set<string> {
	return new Set([...Map.groupBy(lines, text => text)].flatMap(([text, equal]) => (equal.length === 1 ? [text] : [])));
}

function markAll(mark: MarkedLine['mark'], lines: readonly string[]): MarkedLine[] {
	return lines.map(text => ({ mark, text }));
}
