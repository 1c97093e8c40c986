import { t } from '../../base/localize.ts';
import type { CopiedLine } from '../copied-text.ts';
import { withoutPrefix } from '../line-prefix.ts';
import { cutMark, isCutLine } from './cut-mark.ts';
import { hasOpenQuote } from './wrapped-lines.ts';

/** No terminal is narrower. */
const minWidth = 80;

/** Marks the lines of a journal that end at the edge of the screen. */
export function markCutLines(lines: readonly CopiedLine[]): readonly CopiedLine[] {
	return markOpenQuotes(markPagerCuts(lines));
}

/** Older pagers leave no mark. A line that the terminal has wrapped goes on in the next one, without a prefix. */
function markOpenQuotes(lines: readonly CopiedLine[]): readonly CopiedLine[] {
	const isOfJournal = (text: string): boolean => withoutPrefix(text).unit !== undefined;
	const widest = lines.reduce((most, { width }) => Math.max(most, width), minWidth);
	return lines.map((line, index) => {
		const { text, width } = line;
		const next = lines[index + 1]?.text.trim() ?? '';
		const isCut = width === widest && isOfJournal(text) && hasOpenQuote(text) && (next === '' || isOfJournal(next));
		return isCut && !isCutLine(text) ? { ...line, text: text + cutMark } : line;
	});
}

/** The pager of journalctl and systemctl ends a long line with `>` in its last column. */
function markPagerCuts(lines: readonly CopiedLine[]): readonly CopiedLine[] {
	const marked = lines.filter(({ text }) => text.endsWith('>') && withoutPrefix(text).unit !== undefined);
	// A whole line can end with `<nil>`.
	const proof = marked.find(({ text }) => hasOpenQuote(text) || !/<[^<>]*>$|: +>$/.test(text));
	if (!proof || lines.some(({ text, width }) => width > proof.width && withoutPrefix(text).unit !== undefined)) {
		return lines;
	}
	const cut = new Set(marked.filter(({ width }) => width === proof.width));
	return lines.map(line => (cut.has(line) ? { ...line, text: line.text.slice(0, -1) + cutMark } : line));
}

export function askForWholeLines(): string {
	return t('The pager cut off the error. Run the command again with `--no-pager --full`, and inspect that output.');
}
