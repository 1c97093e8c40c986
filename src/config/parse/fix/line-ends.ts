import type { TextEdit } from '../../../model/fix.ts';

/**
 * Edits of whole lines begin with the line break before them, which belongs to a line that does not change. In a file with
 * both LF and CRLF, that line must keep its own. `edits` are sorted and disjoint.
 */
export function keepingLineEnds(edits: readonly TextEdit[], text: string): readonly TextEdit[] {
	if (!text.includes('\r\n') || !/(?<!\r)\n/.test(text)) {
		return edits;
	}
	const breakAt = (at: number): string => /^\r?\n/.exec(text.slice(at, at + 2))?.[0] ?? '';
	return joined(edits).map(edit => {
		const [first, last] = [breakAt(edit.start), breakAt(edit.end)];
		if (first === '') {
			return edit;
		}
		return edit.text === '' && last !== ''
			? { start: edit.start + first.length, end: edit.end + last.length, text: '' }
			: { ...edit, text: edit.text.replace(/^\r?\n/, first) };
	});
}

function joined(edits: readonly TextEdit[]): TextEdit[] {
	const all: TextEdit[] = [];
	for (const edit of edits) {
		const former = all.at(-1)?.end === edit.start ? all.pop() : undefined;
		all.push(former ? { start: former.start, end: edit.end, text: former.text + edit.text } : edit);
	}
	return all;
}
