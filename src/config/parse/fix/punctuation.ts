import type { YamlPath } from '../../../model/finding.ts';
import type { TextEdit } from '../../../model/fix.ts';
import { findStrayLines } from '../stray-lines.ts';
import type { YamlValue } from '../yaml/yaml-value.ts';
import { commentsAbove } from './move.ts';
import { endOf, eolOf, isFlow, lineStart } from './written.ts';

/** Adds `---` above a document and the comments that introduce it. */
export function insertSeparator(root: YamlValue, text: string): readonly TextEdit[] | undefined {
	const key = root.entries()[0]?.[1].keyRange().start ?? 0;
	const from = lineStart(text, key);
	const indent = text.slice(from, key);
	const start = commentsAbove(from, indent.length, text);
	// A separator is indented only with the text that contains it.
	const separator = `${root.source.isEmbedded ? indent : ''}---${eolOf(text)}`;
	return /^ *$/.test(indent) ? [{ start, end: start, text: separator }] : undefined;
}

/** Starts a list item at one entry of a map. The item gets that entry and all after it. */
export function insertDash(
	root: YamlValue,
	path: YamlPath,
	entry: number,
	text: string,
): readonly TextEdit[] | undefined {
	const map = root.at(...path);
	const [first, last] = [map?.entries()[entry]?.[1], map?.entries().at(-1)?.[1]];
	if (!map || !first || !last || isFlow(map)) {
		return undefined;
	}
	const columnOf = (offset: number): number => offset - lineStart(text, offset);
	const key = first.keyRange().start;
	const column = columnOf(key);
	if (!/^ +$/.test(text.slice(key - column, key))) {
		return undefined;
	}
	if (!map.hasKey) {
		const head = map.entries()[0]?.[1].keyRange().start ?? key;
		const lead = text.slice(lineStart(text, head), head);
		return /^ *- +$/.test(lead) ? [{ start: key - column, end: key, text: lead }] : undefined;
	}
	if (column - columnOf(map.keyRange().start) >= 2) {
		return [{ start: key - 2, end: key, text: '- ' }];
	}
	const lines = text.slice(key, endOf(last, text));
	return [{ start: key, end: key + lines.length, text: `- ${lines.replace(/\n(?=[^\r\n])/g, '\n  ')}` }];
}

/** Replaces the dash of an item with a space, so that its fields keep their column. */
export function removeDash(root: YamlValue, path: YamlPath, text: string): readonly TextEdit[] | undefined {
	const key =
		root
			.at(...path)
			?.entries()[0]?.[1]
			.keyRange().start ?? 0;
	const from = lineStart(text, key);
	const indent = /^( *)- +$/.exec(text.slice(from, key))?.[1];
	return indent === undefined ? undefined : [{ start: from + indent.length, end: from + indent.length + 1, text: ' ' }];
}

/** Removes all fences. A comment gets `#`, or is removed from JSON. */
export function repairStrayLines(stray: 'fence' | 'comment', isJson: boolean, text: string): readonly TextEdit[] {
	return findStrayLines(text, stray).map(({ start, end }) => {
		if (stray === 'comment' && !isJson) {
			return { start, end: start + 2, text: '#' };
		}
		const from = Math.max(lineStart(text, start), text.startsWith('\uFEFF') ? 1 : 0);
		return { start: from, end: end + (/^\r?\n/.exec(text.slice(end, end + 2))?.[0].length ?? 0), text: '' };
	});
}
