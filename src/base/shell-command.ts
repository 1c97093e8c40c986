/** Joins arguments for a POSIX shell and quotes them where necessary. */
export function shellCommand(argv: readonly string[]): string {
	return argv.map(quote).join(' ');
}

/** Includes the redirection of standard input. */
export function shellCommandOf({
	argv,
	stdin,
	file,
}: {
	readonly argv: readonly string[];
	readonly stdin?: string;
	readonly file?: string;
}): string {
	const input = file === undefined ? (stdin === undefined ? '' : ` <<'END'\n${stdin}END`) : ` <${quote(file)}`;
	return `${shellCommand(argv)}${input}`;
}

function quote(word: string): string {
	return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
