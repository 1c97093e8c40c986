import type { Range } from '../../../../src/config/parse/index.ts';

/** An expected location in a fixture: the given flag (or image, or home) of a component. */
export interface Mark extends Range {
	readonly component: string;
	readonly what: string;
}

/**
 * Comments in a fixture that refer to the nearest other line above: `# ^^^^ etcd name` marks the text above the carets,
 * `#<--- etcd name` the text above the whole arrow. `;` separates several marks.
 */
export function marksOf(text: string): Mark[] {
	const marks: Mark[] = [];
	let pointedAt = 0;
	let start = 0;
	for (const line of text.split('\n')) {
		const [, before, carets, arrow, labels = ''] = /^([ \t]*(?=#))(?:(# *\^+)|(#<-*)) (.*)$/.exec(line) ?? [];
		if (before === undefined) {
			pointedAt = start;
		} else {
			const from = before.length + (carets?.indexOf('^') ?? 0);
			const to = before.length + (carets ?? arrow ?? '').length;
			for (const label of labels.split(';')) {
				const [component = '', what = ''] = label.trim().split(' ');
				marks.push({ component, what, start: pointedAt + from, end: pointedAt + to });
			}
		}
		start += line.length + 1;
	}
	return marks;
}
