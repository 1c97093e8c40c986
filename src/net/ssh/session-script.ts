import { shellCommand } from '../../base/shell/shell-command.ts';
import { escapeBytes } from './login-command.ts';

/** Where installers put programs. sudo often leaves these out. They follow the PATH of the host, so its own programs win. */
export const extraPath = [
	'/usr/local/sbin',
	'/usr/local/bin',
	'/usr/sbin',
	'/sbin',
	'/opt/bin',
	'/var/lib/rancher/rke2/bin',
	'/var/lib/rancher/k3s/data/current/bin',
].join(':');

/** Precedes all that runs on a host. Requests of Quorum go to the host itself or to its peers, which a proxy does not reach. */
const setEnvironment = `unset http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY BASH_ENV; export PATH="$PATH:${extraPath}"`;

/**
 * Starts a shell that runs its standard input: as root if sudo allows it, and bash if the host has it. It reports in the lines
 * of `sessionScript`. `shell` says how the shell runs, and that it takes input. `refused` has the user and the words of sudo,
 * and waits for a line: `sudo` if there is a password. At a second `prompt`, sudo is killed, because PAM would count the end of
 * its input as one more failure.
 */
export function sessionCommand(id: string): string[] {
	const shell = `${setEnvironment}; echo "${id} 0 shell $1"; command -v bash >/dev/null && exec bash -s; exec sh -s`;
	const start = `[ "$(id -u)" != 0 ] || exec sh -c "$1" sh root
refusal=$(LC_ALL=C sudo -n true 2>&1 </dev/null) && exec sudo -n -- sh -c "$1" sh sudo
set -f; echo "${id} 0 refused $(id -un)" $refusal
read -r answer || exit
[ "$answer" = sudo ] || exec sh -c "$1" sh user
exec 3>&1
sh -c 'echo $$ >&2; exec sudo -S -p "$2" -- sh -c "$1" sh sudo' sh "$1" '${id}-prompt\n' 2>&1 >&3 3>&- | {
	read -r pid; asked=
	while IFS= read -r line; do
		case $line in
		*${id}-prompt*) [ -z "$asked" ] || kill -9 "$pid"; asked=1; echo "${id} 0 prompt" ;;
		*) printf '%s\\n' "$line" >&2 ;;
		esac
	done
}`;
	return ['sh', '-c', start, 'sh', shell];
}

/** The last line of output that `bulk` has passed on completely. It is not base64. */
export const endOfOutput = '.';

/**
 * The first input of that shell. A channel runs one command, and reports in lines of the form `ID CHANNEL KIND TEXT`. All channels
 * share one pipe. A line is shorter than the buffer of any C library, so it is one write, and lines do not mix. Output takes one
 * of two ways. In `prompt`, each `dd` returns what is there, without waiting for more. `bulk` is fast enough for a database, and
 * names the process whose end stops the output.
 */
export function sessionScript(id: string): string {
	return String.raw`{
LC_ALL=C
exec 9>&1
say() { printf '%s %s %s %.900s\n' ${id} "$channel" "$1" "$2" >&9; }
for tool in dd base64 awk; do command -v $tool >/dev/null || { echo "$tool: not found" >&2; exit 127; }; done
wide='-w 900'; base64 $wide </dev/null >/dev/null 2>&1 || wide=
prompt() {
	while lines=$(dd bs=65536 count=1 2>/dev/null | base64 $wide) && [ -n "$lines" ]; do
		for line in $lines; do say output "$line"; done
	done
}
bulk() {
	{ base64 $wide && echo ${endOfOutput}; } |
		sh -c 'echo "$1 sender $$"; exec awk -v to="$1 output" "$2"' sh "${id} $channel" '{ print to, $0; fflush() }' >&9
}
errors() { while IFS= read -r line || [ -n "$line" ]; do say error "$line"; done; }
run() {
	channel=$1 output=$2; shift 2
	say start
	{ { (exec "$@") 2>&8 8>&- 9>&-; say code $?; } | $output; } 8>&1 | errors
	say end
}
channel=0; say ready "${'$'}{BASH_VERSION:+bash}"
}
`;
}

/** Each channel closes its copies of the inputs of the others, or those would never end. */
const closeInputs = 'for input in "${inputs[@]}"; do exec {input}>&-; done';

/** The braces keep a line that the end of the connection cuts from running. So a command gets all its input, or does not start. */
export function runLine(channel: number, argv: readonly string[], stdin: string, hasBash: boolean): string {
	const run = `printf %b '${escapeBytes(Buffer.from(stdin))}' | run ${channel} bulk ${shellCommand(argv)}`;
	return `{ { ${hasBash ? `${closeInputs}; ` : ''}${run}; } </dev/null & }\n`;
}

/** The command gets the rest of the input of the shell, which ends with it. */
export function lastLine(channel: number, argv: readonly string[]): string {
	return `{ run ${channel} bulk ${shellCommand(argv)}; exit; }\n`;
}

/** Only bash can give a channel further input without a file. It is read to the end, so that writing to it cannot end the shell. */
export function openLine(channel: number, argv: readonly string[], hasBash: boolean): string {
	const run = `run ${channel} prompt ${shellCommand(argv)}`;
	return hasBash
		? `{ exec {input}> >(${closeInputs}; ${run}; while read -r line; do :; done); inputs[${channel}]=$input; }\n`
		: `{ ${run} </dev/null & }\n`;
}

export function inputLine(channel: number, bytes: Buffer): string {
	return `{ printf %b '${escapeBytes(bytes)}' >&"\${inputs[${channel}]}"; }\n`;
}

export function endInputLine(channel: number): string {
	return `{ input=\${inputs[${channel}]}; exec {input}>&-; unset 'inputs[${channel}]'; }\n`;
}

/** The command then ends with its next output. It is not killed, because it can be in the middle of a change. */
export function endOutputLine(senderPid: number): string {
	return `{ kill ${senderPid} 2>/dev/null; }\n`;
}

/** A channel that ends at once. */
export function pingLine(channel: number): string {
	return `{ channel=${channel}; say end; }\n`;
}
