import { ExpectedError } from '../errors.ts';
import { t } from '../localize.ts';

/**
 * The arguments of cmd.exe, already quoted, that run a .cmd or .bat file. Those of the file stay text, also if it passes them
 * on with `%*`. Escaping with `^`, as cross-spawn does, lasts for only one of these two steps; quotes last for both.
 */
export function batchCommand(file: string, args: readonly string[]): string[] {
	const line = [quoted(file), ...args.map(arg => (/^[\w.:/@+-]+$/.test(arg) ? arg : quoted(arg)))].join(' ');
	// Quotes do not protect these. An escape in a URL, such as %2F, starts no variable.
	if (/[\r\n]|%[^%\d][^%]*%/.test(line)) {
		throw new ExpectedError(
			t('Cannot start {0}: cmd.exe would change an argument that contains a line break or %NAME%.', file),
		);
	}
	// No AutoRun commands, and no expansion of `!`.
	return ['/d', '/v:off', '/s', '/c', `"${line}"`];
}

/** Programs read two quotes as one, and halve the backslashes before a quote. */
function quoted(word: string): string {
	const doubled = word.replace(/\\+/g, (run: string, at: number) =>
		(word[at + run.length] ?? '"') === '"' ? run + run : run,
	);
	return `"${doubled.replaceAll('"', '""')}"`;
}
