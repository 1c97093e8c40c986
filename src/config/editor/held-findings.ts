import type { Finding } from '../../model/finding.ts';
import { isStructural } from './kept-findings.ts';
import { changeBetween, shiftOf } from './line-change.ts';
import type { Typing } from './typing.ts';

interface Mark {
	readonly finding: Finding;
	/** From 0, in the current text. */
	readonly line: number;
}

/** What the user has seen of a text. */
export interface Shown {
	readonly lines: readonly string[];
	readonly findings: readonly Finding[];
	/** Also has the findings of other lines that the half-typed line hides for now. */
	readonly marks: readonly Mark[];
}

/**
 * The findings to show in the next version of a text. While a line is typed, a new finding waits, also on another line: it may
 * be about the half-typed text. A finding that is gone never waits.
 */
export function holdNewFindings(
	before: Shown | undefined,
	text: string,
	found: readonly Finding[],
	typing: Typing | undefined,
): Shown {
	const lines = text.split('\n');
	const now = found.map(finding => ({ finding, line: (finding.location?.line ?? 1) - 1 }));
	if (!typing) {
		return { lines, findings: found, marks: now };
	}
	const change = changeBetween(before?.lines ?? lines, lines);
	const moved = (before?.marks ?? []).map(({ finding, line }) => {
		const by = shiftOf(line, change);
		return { finding, line: by === undefined ? change.start : line + by };
	});
	const isTyped = ({ line }: Mark): boolean => typing.first <= line && line <= typing.last;
	// Messages of other lines can quote the typed text, or a line number.
	const identify = (mark: Mark): string =>
		[mark.line, mark.finding.check, mark.finding.severity, isTyped(mark) ? mark.finding.message : ''].join(' ');
	const known = new Set(moved.map(identify));
	const shown = now.filter(mark => known.has(identify(mark)) || isFinished(mark, lines, typing));
	const shownIds = new Set(shown.map(identify));
	const hidden = moved.filter(mark => !isTyped(mark) && !shownIds.has(identify(mark)));
	return { lines, findings: shown.map(({ finding }) => finding), marks: [...shown, ...hidden] };
}

/** After Enter, a finding above the cursor is true, unless it may be about what the next lines will add. */
function isFinished({ finding, line }: Mark, lines: readonly string[], { first, isNewLine }: Typing): boolean {
	if (!isNewLine || line >= first) {
		return false;
	}
	const { anchor, check } = finding;
	if (anchor?.kind === 'field' && anchor.part === 'key') {
		// Otherwise a key is marked for what it lacks.
		return check.endsWith('-unknown') || (isStructural(finding) && check !== 'config/kind-missing');
	}
	return line < first - 1 || !opensBlock.test(lines[line] ?? '');
}

/** A key without a value, the first key of a list item, or a line that continues. */
const opensBlock = /^\s*-\s+[\w"'-]+:\s|[:,[{\\]\s*$/;

/** Findings by file. */
export type Compared = ReadonlyMap<string, readonly Finding[]>;

/** The same for a comparison of files, whose findings can be in any of them. */
export function holdNewComparisons(before: Compared, found: Compared): Compared {
	const identify = ({ check, severity, subject }: Finding): string => JSON.stringify([check, severity, subject]);
	const known = new Set([...before.values()].flat().map(identify));
	return new Map([...found].map(([path, findings]) => [path, findings.filter(each => known.has(identify(each)))]));
}
