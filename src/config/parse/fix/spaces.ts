import { isScalar, visit } from 'yaml';
import type { TextEdit } from '../../../model/fix.ts';
import { parseWithPlaceholders } from '../placeholders.ts';
import type { Range } from '../source.ts';
import { findWrongTabs } from '../yaml/go-yaml-errors.ts';
import { applyEdits, lineStart } from './written.ts';

/** Adds a space after the first colon of a syntax error. */
export function insertSpace(error: Range | undefined, text: string): readonly TextEdit[] {
	const at = error ? text.indexOf(':', error.start) + 1 : 0;
	return error && at > 0 && at <= error.end ? [{ start: at, end: at, text: ' ' }] : [];
}

/**
 * Replaces the tabs in the indentation. A tab can stand for any width: the best one gives valid YAML and leaves the fewest
 * keys empty. Among equals, it aligns the first such line with the one above.
 */
export function replaceTabs(text: string): readonly TextEdit[] {
	const leads = findWrongTabs(text).map(start => ({
		start,
		tabs: /^[ \t]+/.exec(text.slice(start, start + 200))?.[0] ?? '',
	}));
	const first = lineStart(text, leads[0]?.start ?? 0);
	const above = text.slice(lineStart(text, text.slice(0, first).trimEnd().length), first).search(/[^ -]/);
	const candidates = [...new Set([above, 2, 4, 6, 8])]
		.filter(width => width > 0)
		.map(width => {
			const edits = leads.map(({ start, tabs }) => ({
				start,
				end: start + tabs.length,
				text: text[start - 1] === '-' ? ' ' : tabs.replaceAll('\t', ' '.repeat(width)),
			}));
			return { edits, faults: countFaults(applyEdits(text, edits)) };
		});
	return candidates.toSorted((a, b) => a.faults - b.faults)[0]?.edits ?? [];
}

/** A syntax error counts more than any number of empty keys. */
function countFaults(text: string): number {
	let faults = 0;
	for (const { document, errors } of parseWithPlaceholders(text) ?? []) {
		faults += errors.length * text.length;
		visit(document, { Pair: (_key, { value }) => void (faults += Number(isScalar(value) && value.value === null)) });
	}
	return faults;
}
