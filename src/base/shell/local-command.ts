import { t } from '../localize.ts';
import { usesPowerShell } from './local-shell.ts';
import { shellCommand } from './shell-command.ts';

/** Text, or a variable that must be set. */
type Part = string | { readonly variable: string };
type Word = readonly Part[];

/** Any other program in a step belongs to a node. */
const clients: readonly string[] = ['quorum', 'kubectl', 'etcdctl'];

/** Joins arguments for the shell of this machine. It is for messages: stored commands are always for a POSIX shell. */
export function localCommand(argv: readonly string[]): string {
	return usesPowerShell() ? argv.map(word => quote([word])).join(' ') : shellCommand(argv);
}

/** A stored command for the shell of this machine, if it is one call of a client. Any other stays as it is. */
export function forLocalShell(command: string): string {
	const { words, unset } = parseCall(usesPowerShell() ? command : '');
	return clients.includes(textOf(words[0])) ? inPowerShell(words, unset) : command;
}

/** A stored command for PowerShell. Undefined unless it is one call of a program. */
export function powerShellCommand(command: string): string | undefined {
	const { words, unset } = parseCall(command);
	return /^[a-z][\w-]*$/.test(textOf(words[0])) ? inPowerShell(words, unset) : undefined;
}

/** `unset` are the variables that `env -u` removes before the call. */
function parseCall(command: string): { readonly words: readonly Word[]; readonly unset: readonly string[] } {
	const words = parse(command);
	const unset: string[] = [];
	if (textOf(words[0]) === 'env') {
		words.shift();
		while (textOf(words[0]) === '-u' && /^\w+$/.test(textOf(words[1]))) {
			unset.push(`$env:${textOf(words.splice(0, 2)[1])}`);
		}
	}
	return { words, unset };
}

function inPowerShell(words: readonly Word[], unset: readonly string[]): string {
	const variables = new Set(words.flat().flatMap(part => (typeof part === 'string' ? [] : `$env:${part.variable}`)));
	const before = [...variables].map(name => `if (!${name}) { throw ${quote([t('Set {0} first.', name)])} }`);
	// Windows PowerShell 5.1 drops quotes and empty arguments unless they are escaped. Version 7 is told to do the same.
	const isEscaped = words.some(word => word.every(part => part === '') || textOf(word).includes('"'));
	if (isEscaped) {
		before.push("$PSNativeCommandArgumentPassing = 'Legacy'");
	}
	let call = words.map(word => quote(isEscaped ? escapeForWindows(word) : word)).join(' ');
	if (unset.length > 0) {
		before.push(`$saved = ${unset.join(', ')}`, `${unset.join(' = ')} = $null`);
		call = `try { ${call} } finally { ${unset.join(', ')} = $saved }`;
	}
	return before.length === 0 ? call : `& { ${[...before, call].join('; ')} }`;
}

/** Programs halve the backslashes before a quote. */
function escapeForWindows(word: Word): Word {
	const escape = (text: string): string =>
		text.replace(/\\+"?|"/g, run => (run.endsWith('"') ? `${run.slice(0, -1).repeat(2)}\\"` : run));
	return word.every(part => part === '') ? ['""'] : word.map(part => (typeof part === 'string' ? escape(part) : part));
}

/** PowerShell also takes typographic quotes as quotes. Without quotes, it splits `a,b` and `-f=a.b`, and reads `1e3` as a number. */
function quote(word: Word): string {
	if (word.some(part => typeof part !== 'string')) {
		const inString = (part: Part): string =>
			typeof part === 'string' ? part.replace(/[`$"“”„]/g, '`$&') : `\${env:${part.variable}}`;
		return `"${word.map(inString).join('')}"`;
	}
	const text = textOf(word);
	return /^(?:-[a-z]+|(?:--)?[a-z][\w./:=\\-]*)$/i.test(text) ? text : `'${text.replace(/['‘’‚‛]/g, '$&$&')}'`;
}

function textOf(word: Word = []): string {
	return word.map(part => (typeof part === 'string' ? part : `$${part.variable}`)).join('');
}

/** The words that `shellCommand` and `commandOf` write. Empty if there is more, such as a pipe. */
function parse(command: string): Word[] {
	const words: Part[][] = [[]];
	let length = 0;
	for (const [all, bare, quoted, variable] of command.matchAll(/([\w@%+=:,./-]+)|'([^']*)'|"\$\{(\w+):\?\}"|\\'| /gy)) {
		length += all.length;
		if (all === ' ') {
			words.push([]);
		} else {
			words.at(-1)?.push(variable === undefined ? (bare ?? quoted ?? "'") : { variable });
		}
	}
	return length === command.length ? words.filter(word => word.length > 0) : [];
}
