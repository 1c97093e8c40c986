import { isMasked } from '../../base/masks.ts';
import { compareLines, splitLines } from '../../config/editor/compare-lines.ts';
import type { LinesEdit } from '../../model/changes/file-change.ts';
import type { TextEdit } from '../../model/fix.ts';

/** Of a comment, a masked text has only its sign. An anchor has a number in place of its name. */
const leftOut = /(?:^|\s)[#;]|[&*]anchor\d/;

/** A comment, or the description of a unit. It has no effect, and the mask has taken its text. */
const remark = /^(?:[#;]|(?:Description|Documentation)=__removed__)$/;

function isRemark(line: string): boolean {
	return remark.test(line.trim());
}

/** The edits that turn one masked text into an earlier one. None if a setting to write back has lost something to the mask. */
export function proposeOldLines(earlier: string, present: string): LinesEdit[] {
	const edits: { line: number; above: string | undefined; was: string[]; lines: string[] }[] = [];
	let [line, above, isOpen]: [number, string | undefined, boolean] = [1, undefined, false];
	for (const { mark, text } of compareLines(splitLines(present), splitLines(earlier))) {
		if (mark === ' ') {
			[line, above, isOpen] = [line + 1, text, false];
			continue;
		}
		if (!isOpen) {
			edits.push({ line, above, was: [], lines: [] });
			isOpen = true;
		}
		edits.at(-1)?.[mark === '-' ? 'was' : 'lines'].push(text);
		line += Number(mark === '-');
	}
	// Remarks and empty lines stay as they are now, so a remark that is gone does not come back.
	const telling = edits
		.filter(({ was, lines }) => ![...was, ...lines].every(text => text.trim() === '' || isRemark(text)))
		.map(edit => (edit.was.some(isRemark) ? edit : { ...edit, lines: edit.lines.filter(text => !isRemark(text)) }));
	const isWhole = telling.every(({ lines }) => lines.every(text => !isMasked(text) && !leftOut.test(text)));
	return isWhole
		? telling.map(({ above, ...edit }) => ({ kind: 'lines', ...edit, ...(above !== undefined && { above }) }))
		: [];
}

/** Whether a real line can be the one whose masked form is known. */
function fits(real: string | undefined, masked: string): boolean {
	const [start = ''] = masked.split(/["']?__removed__|[#;]|(?<=[&*])anchor\d/, 1);
	return real !== undefined && (start === masked ? real.trimEnd() === masked.trimEnd() : real.startsWith(start));
}

/** Undefined if the text no longer has the lines that the edit replaces. */
export function toLineEdits({ line, above, was, lines }: LinesEdit, text: string): TextEdit[] | undefined {
	const mark = text.startsWith('\uFEFF') ? 1 : 0;
	const written = text.slice(mark).match(/[^\n]*\n|[^\n]+/g) ?? [];
	const isAtPlace =
		(above === undefined || fits(written[line - 2], above)) &&
		was.every((each, index) => fits(written[line - 1 + index], each));
	if (!isAtPlace || lines.some(each => isMasked(each) || /[^\P{Cc}\t]/u.test(each))) {
		return undefined;
	}
	const offsetOf = (count: number): number => mark + written.slice(0, count).join('').length;
	const [start, end] = [offsetOf(line - 1), offsetOf(line - 1 + was.length)];
	const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
	const opening = start > mark && text[start - 1] !== '\n' ? lineEnd : '';
	return [{ start, end, text: opening + lines.map(each => each + lineEnd).join('') }];
}
