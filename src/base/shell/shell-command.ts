/** Joins arguments for a POSIX shell and quotes them where necessary. */
export function shellCommand(argv: readonly string[]): string {
	return argv.map(quote).join(' ');
}

/** Includes the redirection of standard input. */
export function shellCommandOf({
	argv,
	stdin,
	file,
	unpack,
}: {
	readonly argv: readonly string[];
	readonly stdin?: string;
	readonly file?: string;
	/** A command that prints `file`, if that is packed. */
	readonly unpack?: string | undefined;
}): string {
	if (unpack !== undefined) {
		return `${unpack} | ${shellCommand(argv)}`;
	}
	const input = file === undefined ? (stdin === undefined ? '' : ` <<'END'\n${stdin}END`) : ` <${quote(file)}`;
	return `${shellCommand(argv)}${input}`;
}

function quote(word: string): string {
	return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
