import { changeBetween } from '../../config/editor/line-change.ts';
import type { FileDiff } from '../plan.ts';

/** `…` stands for unchanged lines that are left out. */
export interface DiffLine {
	readonly mark: ' ' | '-' | '+' | '…';
	readonly text: string;
}

const contextLines = 2;
/** Bounds the work for a file that is rewritten: the rest is then one block. */
const maxBlocks = 100;

/** The lines that a plan changes, each with the lines around it. */
export function diffLines({ before, after }: FileDiff): DiffLine[] {
	const all = compare(splitLines(before), splitLines(after), maxBlocks);
	const isShown = (index: number): boolean =>
		all.slice(Math.max(0, index - contextLines), index + contextLines + 1).some(({ mark }) => mark !== ' ');
	const shown = all.flatMap((line, index): DiffLine[] => {
		if (isShown(index)) {
			return [line];
		}
		return index > 0 && isShown(index - 1) ? [{ mark: '…', text: '' }] : [];
	});
	return shown.at(-1)?.mark === '…' ? shown.slice(0, -1) : shown;
}

function splitLines(text: string): string[] {
	return text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
}

/** Two edits are told apart by a line between them that both texts have once. */
function compare(before: readonly string[], after: readonly string[], blocks: number): DiffLine[] {
	const { start, removed, added } = changeBetween(before, after);
	const [inRemoved, inAdded] = [findUnique(removed), findUnique(added)];
	const common = blocks > 0 ? removed.find(text => inRemoved.has(text) && inAdded.has(text)) : undefined;
	const middle =
		common === undefined
			? [...markAll('-', removed), ...markAll('+', added)]
			: [
					...markAll('-', removed.slice(0, removed.indexOf(common))),
					...markAll('+', added.slice(0, added.indexOf(common))),
					...compare(removed.slice(removed.indexOf(common)), added.slice(added.indexOf(common)), blocks - 1),
				];
	return [...markAll(' ', before.slice(0, start)), ...middle, ...markAll(' ', before.slice(start + removed.length))];
}

function findUnique(lines: readonly string[]): Set<string> {
	return new Set([...Map.groupBy(lines, text => text)].flatMap(([text, equal]) => (equal.length === 1 ? [text] : [])));
}

function markAll(mark: DiffLine['mark'], lines: readonly string[]): DiffLine[] {
	return lines.map(text => ({ mark, text }));
}
