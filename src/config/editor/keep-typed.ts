import type { Completion, Completions } from './completion-item.ts';

/** A filter text that no typed text matches. */
export const matchesNothing = '\u200b';

/**
 * Enter and Tab accept the first item of an open list. So an item must continue the text at the cursor, and the list must be
 * closed when that text can be complete. `isUnasked`: a key such as a space has opened the list.
 */
export function keepingTyped(found: Completions, text: string, offset: number, isUnasked: boolean): Completions {
	const typed = toBare(text.slice(found.range.start, offset));
	const rest = toBare(text.slice(offset, found.range.end));
	const line = text.slice(text.slice(0, offset).lastIndexOf('\n') + 1, offset);
	if (isUnasked && typed === '' && !needsValue(line)) {
		return { ...found, items: [] };
	}
	const wholeWords = [...found.items.filter(canEndLine).map(({ label }) => label), ...(found.present ?? [])]
		.map(word => toBare(word).toLowerCase())
		.filter(word => word.startsWith(typed.toLowerCase()));
	const isWhole = wholeWords.includes(typed.toLowerCase());
	const isOffered = (item: Completion): boolean => {
		if (item.kind === 'skeleton') {
			return true;
		}
		if (item.isProposal) {
			return typed === '' && rest === '';
		}
		if (typed === '' && !isUnasked) {
			return true;
		}
		const label = toBare(item.label);
		return label.startsWith(typed) && label.includes(rest, typed.length) && !isWhole;
	};
	const withFilter = (item: Completion): Completion => {
		if (!canEndLine(item)) {
			return item;
		}
		const start = cutAfterWord(item.label, item.label.indexOf(typed) + typed.length);
		return { ...item, filterText: typed === '' ? matchesNothing : cutBeforeMatch(start, wholeWords) };
	};
	return { ...found, items: found.items.filter(isOffered).map(withFilter) };
}

/** Whether a line cannot end yet: after a key, a dash, or an opening quote. */
function needsValue(line: string): boolean {
	const quote = /["']$/.exec(line)?.[0];
	return quote === undefined ? /(?:[:=]|(?:^|\s)-) $/.test(line) : line.split(quote).length % 2 === 0;
}

/** A field needs its colon, which closes the list. */
function canEndLine({ kind }: Completion): boolean {
	return kind === 'value' || kind === 'flag';
}

function toBare(word: string): string {
	return word.replace(/^["'[]+/, '').replace(/(?<!["'\]])["'\]]+$/, '');
}

/** After a dash or a dot, the editor may stop filtering an open list. So such a key closes it, and opens a new one. */
function cutAfterWord(label: string, from: number): string {
	return label.slice(0, from) + label.slice(from).replace(/\W.*/, '');
}

/**
 * The longest start of a label that none of the words matches. While the user types on, the editor filters the open list
 * by itself, and accepts gaps and swapped letters. To be asked again after each key would leave the old list open meanwhile.
 */
function cutBeforeMatch(label: string, words: readonly string[]): string {
	const lower = label.toLowerCase();
	return label.slice(0, Math.min(label.length, ...words.map(word => findLastLetter(word, lower)))) || matchesNothing;
}

/** The index at which a text has had all letters of a word, in any order. Infinity if it lacks one. */
function findLastLetter(word: string, text: string): number {
	const used = new Map<string, number>();
	for (const letter of word) {
		const index = text.indexOf(letter, (used.get(letter) ?? -1) + 1);
		if (index === -1) {
			return Infinity;
		}
		used.set(letter, index);
	}
	return Math.max(...used.values());
}
