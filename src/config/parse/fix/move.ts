import { isScalar } from 'yaml';
import type { YamlPath } from '../../../model/finding.ts';
import type { TextEdit } from '../../../model/fix.ts';
import type { YamlValue } from '../yaml/yaml-value.ts';
import { deleteField, emptied, linesInPlace } from './delete.ts';
import type { WrittenField } from './insert.ts';
import { commentsOf, endOf, isFlow, lineEnd, lineStart, scalarText, whole } from './written.ts';

/** Text that was removed from one place to be added at another. */
export interface Taken {
	readonly field: WrittenField;
	readonly edits: readonly TextEdit[];
}

export interface Moved {
	readonly path: YamlPath;
	/** Its new name. */
	readonly key: string;
	/** Number of fields after it that are taken, too. */
	readonly following: number;
	/** The maps on this path stay, even if they become empty. */
	readonly kept: YamlPath;
}

/** Takes a field with its comments above and after it, optionally with a new name. */
export function take(root: YamlValue, moved: Moved, text: string): Taken | undefined {
	const { path, key: to, following } = moved;
	const value = root.at(...path);
	const parent = root.at(...path.slice(0, -1));
	if (!value?.hasKey || !parent) {
		return undefined;
	}
	const key = value.keyRange();
	const from = lineStart(text, key.start);
	if (!isFlow(parent) && /^ *$/.test(text.slice(from, key.start))) {
		return takeLines(root, moved, value, text);
	}
	return following === 0 ? takeScalar(root, path, value, to, text) : undefined;
}

/** In flow style or after a dash, only a scalar can be moved. */
function takeScalar(root: YamlValue, path: YamlPath, value: YamlValue, to: string, text: string): Taken | undefined {
	const { start, end } = value.range();
	const raw = text.slice(start, end);
	const edits = deleteField(root, path, undefined, text);
	return edits && isScalar(value.node) && start >= value.keyRange().end && !/[\r\n]/.test(raw)
		? {
				edits,
				field: {
					lines: [`${scalarText(to)}: ${raw}`],
					...(fitsInFlow(raw) && {
						inFlow: style => `${style === 'json' ? JSON.stringify(to) : scalarText(to)}: ${raw}`,
					}),
				},
			}
		: undefined;
}

function takeLines(root: YamlValue, what: Moved, value: YamlValue, text: string): Taken | undefined {
	const { path, key: to, following } = what;
	const siblings = root.at(...path.slice(0, -1))?.entries() ?? [];
	const last = siblings[siblings.findIndex(([, each]) => each.key === value.key) + following]?.[1] ?? value;
	const key = value.keyRange();
	const from = lineStart(text, key.start);
	const column = key.start - from;
	const end = lineEnd(text, endOf(last, text));
	const first = commentsAbove(from, column, text);
	const renamed = text.slice(first, key.start) + scalarText(to) + text.slice(key.end, end);
	const lines = renamed.split(/\r?\n/);
	// Lines with less indentation, such as comments or quoted text, cannot be moved.
	if (lines.some(line => line.trim() !== '' && line.slice(0, column).trim() !== '')) {
		return undefined;
	}
	const shared = path.findIndex((step, depth) => step !== what.kept[depth]);
	const outer = root.at(...path.slice(0, Math.max(emptied(root, path).length, shared + 1)));
	const outerKey = outer?.keyRange().start ?? key.start;
	const outerFrom = lineStart(text, outerKey);
	const isPruned = outerKey !== key.start && /^ *$/.test(text.slice(outerFrom, outerKey));
	const kept = isPruned
		? commentsOf(text.slice(outerFrom, first)).map(comment => text.slice(outerFrom, outerKey) + comment)
		: [];
	const moved = lines.map(line => line.slice(column).trimEnd());
	const raw =
		following === 0 && isScalar(value.node) && !/[\r\n]/.test(sliceOf(value, text)) ? sliceOf(value, text) : undefined;
	return {
		edits: [linesInPlace(isPruned ? outerFrom : first, end, kept, text)],
		field: {
			lines: moved,
			...(raw !== undefined &&
				fitsInFlow(raw) &&
				!moved.some(line => line.includes('#')) && { inFlow: () => `${to}: ${raw}` }),
		},
	};
}

/** Between braces, these characters end a value that has no quotes. */
function fitsInFlow(written: string): boolean {
	return /^["']/.test(written) || !/[,[\]{}]/.test(written);
}

function sliceOf(value: YamlValue, text: string): string {
	const { start, end } = whole(value, text);
	return text.slice(start, end);
}

/** Start of the comment lines directly above a line, with the same indentation. */
export function commentsAbove(from: number, column: number, text: string): number {
	if (from === 0) {
		return from;
	}
	const before = lineStart(text, from - (text.startsWith('\r\n', from - 2) ? 2 : 1));
	const line = text.slice(before, from);
	return before < from && line.startsWith(`${' '.repeat(column)}#`) ? commentsAbove(before, column, text) : from;
}
