import { compareLines, splitLines } from '../../config/editor/compare-lines.ts';
import type { FileDiff } from '../plan.ts';

/** `…` stands for unchanged lines that are left out. */
export interface DiffLine {
	readonly mark: ' ' | '-' | '+' | '…';
	readonly text: string;
}

const contextLines = 2;

/** The lines that a plan changes, each with the lines around it. */
export function diffLines({ before, after }: FileDiff): DiffLine[] {
	const all = compareLines(splitLines(before), splitLines(after));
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
