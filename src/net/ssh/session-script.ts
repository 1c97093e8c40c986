import { shellCommand } from '../../base/shell/shell-command.ts';
import { escapeBytes, setEnvironment } from './frame.ts';

/** Starts a shell that runs its standard input: as root if sudo allows it, and bash if the host has it. */
export const sessionCommand: readonly string[] = [
	'sh',
	'-c',
	'[ "$(id -u)" != 0 ] && sudo -n true </dev/null 2>/dev/null && exec sudo -n -- sh -c "$1"; eval "$1"',
	'sh',
	`${setEnvironment}; unset BASH_ENV; command -v bash >/dev/null && exec bash -s; exec sh -s`,
];

/**
 * The first input of that shell. A channel runs one command, and reports in lines of the form `ID CHANNEL KIND TEXT`. All channels
 * share one pipe. A line is shorter than the buffer of any C library, so it is one write, and lines do not mix. Each `dd` returns
 * what is there, without waiting for more. A channel reads its input to the end, so that writing to it cannot end the shell.
 */
export function sessionScript(id: string): string {
	return String.raw`{
LC_ALL=C
exec 9>&1
say() { printf '%s %s %s %.900s\n' ${id} "$channel" "$1" "$2" >&9; }
for tool in dd base64; do command -v $tool >/dev/null || { echo "$tool: not found" >&2; exit 127; }; done
wide='-w 900'; base64 $wide </dev/null >/dev/null 2>&1 || wide=
output() {
	while lines=$(dd bs=65536 count=1 2>/dev/null | base64 $wide) && [ -n "$lines" ]; do
		for line in $lines; do say output "$line"; done
	done
}
errors() { while IFS= read -r line || [ -n "$line" ]; do say error "$line"; done; }
run() {
	channel=$1; shift
	say start
	{ { (exec "$@") 2>&8 8>&- 9>&-; say code $?; } | output; } 8>&1 | errors
	say end
	while read -r line; do :; done
}
channel=0; say ready "${'$'}{BASH_VERSION:+bash}"
}
`;
}

/**
 * The braces keep a line that the end of the connection cuts from running. Only bash can give a channel input without a file.
 * Each channel closes its copies of the other inputs, or those would never end.
 */
export function openLine(channel: number, argv: readonly string[], hasBash: boolean): string {
	const run = `run ${channel} ${shellCommand(argv)}`;
	return hasBash
		? `{ exec {input}> >(for input in "\${inputs[@]}"; do exec {input}>&-; done; ${run}); inputs[${channel}]=$input; }\n`
		: `{ ${run} </dev/null & }\n`;
}

export function inputLine(channel: number, bytes: Buffer): string {
	return `{ printf %b '${escapeBytes(bytes)}' >&"\${inputs[${channel}]}"; }\n`;
}

export function endInputLine(channel: number): string {
	return `{ input=\${inputs[${channel}]}; exec {input}>&-; unset 'inputs[${channel}]'; }\n`;
}
