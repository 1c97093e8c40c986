import { removed } from '../base/secrets.ts';
import { findSecretSpans } from './secret-spans.ts';

const byteOrderMark = '\ufeff';
const lineEnd = /\r\n|\r|\n/g;

/**
 * Translates between a stored text and the text in an editor, so that only the edited bytes change. The editor gets
 * placeholders for secrets and no byte order mark, and makes all line ends the same.
 */
export class ValueMask {
	readonly #key: Uint8Array;
	/** A placeholder keeps its meaning while the value is edited, also if the stored value changes. */
	readonly #placeholders = new Map<string, string>();

	constructor(key: Uint8Array) {
		this.#key = key;
	}

	get hasSecrets(): boolean {
		return this.#placeholders.size > 0;
	}

	/** The text to edit. */
	show(stored: string): string {
		const hidden = this.#hideSecrets(stored);
		const [first = '\n'] = /\r?\n/.exec(hidden) ?? [];
		return hasMixedLineEnds(hidden) ? hidden.replace(lineEnd, first) : hidden;
	}

	/** The text to store, for an edit of `show(stored)`. */
	restore(edited: string, stored: string): string {
		const hidden = this.#hideSecrets(stored);
		const lines = hasMixedLineEnds(hidden) ? withLineEndsOf(hidden, edited) : edited;
		const secrets = new Map([...this.#placeholders].map(([secret, placeholder]) => [placeholder, secret]));
		const text = lines.replace(/\(removed \d+\)/g, placeholder => secrets.get(placeholder) ?? placeholder);
		return stored.startsWith(byteOrderMark) ? byteOrderMark + text : text;
	}

	#hideSecrets(stored: string): string {
		const text = stored.startsWith(byteOrderMark) ? stored.slice(1) : stored;
		let hidden = '';
		let done = 0;
		for (const [start, end] of findSecretSpans(this.#key, text)) {
			hidden += text.slice(done, start) + this.#placeholderFor(text.slice(start, end), text);
			done = end;
		}
		return hidden + text.slice(done);
	}

	#placeholderFor(secret: string, text: string): string {
		for (let number = this.#placeholders.size + 1; !this.#placeholders.has(secret); number++) {
			const placeholder = `(removed ${number})`;
			if (!text.includes(placeholder) && ![...this.#placeholders.values()].includes(placeholder)) {
				this.#placeholders.set(secret, placeholder);
			}
		}
		return this.#placeholders.get(secret) ?? '';
	}
}

/** Whether the text of an editor has a secret besides the placeholders. */
export function hasTypedSecret(key: Uint8Array, edited: string): boolean {
	const text = edited.replace(/\(removed \d+\)/g, removed);
	return findSecretSpans(key, text).some(span => text.slice(...span) !== removed);
}

/** An editor has no single carriage returns, either. */
function hasMixedLineEnds(text: string): boolean {
	const ends = new Set(text.match(lineEnd));
	return ends.size > 1 || ends.has('\r');
}

interface Line {
	readonly text: string;
	readonly end: string;
}

function linesOf(text: string): Line[] {
	const ends = text.match(lineEnd) ?? [];
	return text.split(lineEnd).map((line, index) => ({ text: line, end: ends[index] ?? '' }));
}

/** Each line gets the end that it had, found by its place or else by its text. A new line keeps that of the editor. */
function withLineEndsOf(stored: string, edited: string): string {
	const [before, after] = [linesOf(stored), linesOf(edited)];
	const added = after.length - before.length;
	const firstChange = after.findIndex(({ text }, index) => text !== before[index]?.text);
	const lastChange = after.findLastIndex(({ text }, index) => text !== before[index - added]?.text);
	const endByText = new Map(before.map(({ text, end }) => [text, end]));
	const findEnd = (text: string, index: number): string | undefined => {
		if (firstChange === -1 || index < firstChange) {
			return before[index]?.end;
		}
		if (index > lastChange) {
			return before[index - added]?.end;
		}
		if (text === before[index]?.text) {
			return before[index].end;
		}
		return endByText.get(text) ?? before[index]?.end;
	};
	return after.map(({ text, end }, index) => text + (end && (findEnd(text, index) || end))).join('');
}
