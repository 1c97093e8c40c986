/** One word of a command, unquoted, with its position in the source, quotes included. */
export interface Word {
	readonly text: string;
	readonly start: number;
	readonly end: number;
}

/** Name of a program without its path: `etcd` for `/usr/local/bin/etcd`. */
export function programOf(word: string | undefined): string {
	return word?.split(/[/\\]/).at(-1) ?? '';
}

const anyWord = /(?:"(?:\\[^]|[^"\\])*"|'[^']*'|\\[^\r\n]|[^\s"'\\])+/g;
/** A comment starts where a word can: after white space, or after `;`, `&` or `|`, which therefore end the word before it. */
const wordOrComment = /#[^\r\n]*|(?:"(?:\\[^]|[^"\\])*"|'[^']*'|\\[^\r\n]|[^\s"'\\;&|]|[;&|](?!#))+[;&|]?|[;&|]/g;

/** Splits a command like a shell, without expanding variables. A backslash at the end of a line continues it. */
export function splitWords(text: string, offset = 0): Word[] {
	return [...text.matchAll(anyWord)].map(match => wordOf(match, offset));
}

/** `splitWords` without comments. Only a shell has them: systemd and Compose pass `#` to the program. */
export function splitScript(script: string): Word[] {
	return [...script.matchAll(wordOrComment)].filter(([text]) => !text.startsWith('#')).map(match => wordOf(match, 0));
}

function wordOf({ 0: text, index }: RegExpExecArray, offset: number): Word {
	return { text: unquote(text), start: offset + index, end: offset + index + text.length };
}

function unquote(word: string): string {
	return word.replace(
		/"((?:\\[^]|[^"\\])*)"|'([^']*)'|\\([^])/g,
		(_all, double?: string, single?: string, escaped?: string) =>
			double !== undefined ? double.replace(/\\([^])/g, '$1') : (single ?? escaped ?? ''),
	);
}

/** Whether a command runs a script, like `sh -c`. */
export function isShell(words: readonly string[]): boolean {
	return ['sh', 'bash', 'ash', 'dash'].includes(programOf(words[0])) && /^-[a-z]*c$/.test(words[1] ?? '');
}

/**
 * Finds the command in a script that starts a program. Returns its words from the program on, each with its index among
 * all words; empty if there is none. A command ends at the end of a line that is not continued, or where the next
 * command begins.
 */
export function commandIn(script: string, program: string): { readonly index: number; readonly text: string }[] {
	const words = splitScript(script);
	const breaks = words.map((word, index) => isBreak(script.slice(words[index - 1]?.end ?? 0, word.start)));
	const isStart = (index: number) => {
		const before = words[index - 1]?.text;
		return before === undefined || breaks[index] || /;$|^(?:exec|then|do|else|nohup|&&?|\|\|?|\{|\()$/.test(before);
	};
	const first = words.findIndex(({ text }, index) => programOf(text) === program && isStart(index));
	const found: { readonly index: number; readonly text: string }[] = [];
	for (let index = first; index >= 0 && index < words.length; index++) {
		const text = words[index]?.text ?? '';
		if ((index > first && breaks[index]) || /^(?:;|&&?|\|\|?|[012]?[<>]{1,2}.*)$/.test(text)) {
			break;
		}
		found.push({ index, text: text.replace(/;$/, '') });
		if (text.endsWith(';')) {
			break;
		}
	}
	return found;
}

/** Whether the text between two words ends a command: a line break without a backslash before it, or after a comment. */
function isBreak(gap: string): boolean {
	return /[\r\n#]/.test(gap.replace(/\\\r?\n/g, ''));
}
