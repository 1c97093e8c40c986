import { readCommandLine } from '../../../config/parse/command-line.ts';
import { joinEdits, type Edits, type FileSetting } from './file-setting.ts';

/** A word of a command line, in a YAML list or in a line. */
export interface EditableWord {
	readonly text: string;
	readonly line: number;
	replace(text: string): Edits;
	remove(): Edits;
	append(text: string): Edits;
}

/** The flags among the words after a program. */
export function readWordSettings(component: string, words: readonly EditableWord[]): FileSetting[] {
	const texts = words.map(({ text }) => text);
	return readCommandLine(component, texts).flags.flatMap(({ flag, written, value = '', index, isApart }) => {
		const word = words[index];
		const apart = isApart ? words[index + 1] : undefined;
		if (!word) {
			return [];
		}
		return {
			key: `--${flag}`,
			name: written,
			value,
			line: word.line,
			form: 'word',
			rename: to => word.replace(to + word.text.slice(written.length)),
			set: to => (apart ? apart.replace(to) : word.replace(`${written}=${to}`)),
			remove: () => joinEdits(word.remove(), apart ? apart.remove() : []),
			addAfter: (name, to) => (apart ?? word).append(`${name}=${to}`),
		};
	});
}
