import { powerShellCommand } from '../../base/shell/local-command.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { commandThrough, sshWords } from '../../net/ssh/ssh-command.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';

export type ShellKind = 'posix' | 'powershell';

/** Linux drops input beyond 4096 bytes while no line editor reads it. */
const maxBytes = 4000;

/** A terminal takes control characters as keys, such as Enter. The others hide or reorder what the user reads. */
const untypable = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

/** Words without operators, as `shellCommand` writes them. */
const oneCall = /^[\w./-]+(?: (?:[\w@%+=:,./ -]|'[^']*'|\\')*)?$/;

/** A stored command as one line that presses no key. Undefined if it has no such form. */
export function toOneLine(command: string): string | undefined {
	// After an operator, a line break means the same as a space. Inside quotes, it is data.
	const line = command.replace(/'[^']*'|"(?:\\[^]|[^"\\])*"|\\[^]|[&|]\n/g, found =>
		/^[&|]\n$/.test(found) ? found.replace('\n', ' ') : found,
	);
	const isTypable = line !== '' && !untypable.test(line) && new TextEncoder().encode(line).length <= maxBytes;
	return isTypable ? line : undefined;
}

/** What to type into a shell of this machine to run a stored command there, or on `host`. Undefined if it cannot be typed. */
export function writeTerminalLine(command: string, shell: ShellKind, host?: SshHost): string | undefined {
	const line = toOneLine(command);
	if (line === undefined) {
		return undefined;
	}
	const whole = host ? shellCommand(writeOnHost(line, host)) : line;
	return toOneLine((shell === 'powershell' ? powerShellCommand(whole) : whole) ?? '');
}

/** The words that run a line in a new shell. The user fills in the variables that it requires: it refuses empty ones. */
export function inNewShell(line: string): string[] {
	const variables = new Set([...line.matchAll(/\$\{(\w+):\?/g)].map(([, name]) => `${name}=`));
	return [...(variables.size > 0 ? ['env', ...variables] : []), 'sh', '-c', line];
}

function writeOnHost(line: string, host: SshHost): string[] {
	// The login shell of ssh takes a plain call as it is, which is easier to read.
	return host.runtime === undefined && oneCall.test(line)
		? [...sshWords(host, '-t'), host.sudo ? `sudo ${line}` : line]
		: commandThrough(host, inNewShell(line), true);
}
