import type { ShellKind } from '../../app/terminal/terminal-line.ts';
import { programOf } from '../../base/shell/shell-words.ts';

export interface TerminalShell {
	readonly kind: ShellKind;
	/** False if the user's shell has other rules for quotes, as fish and cmd do. The terminal then gets a shell of this kind. */
	readonly isDefault: boolean;
}

/** `path` is that of the default shell. */
export function chooseShell(path: string, platform: string): TerminalShell {
	const name = programOf(path)
		.toLowerCase()
		.replace(/\.exe$/, '');
	if (['sh', 'bash', 'zsh', 'dash', 'ash', 'ksh'].includes(name)) {
		return { kind: 'posix', isDefault: true };
	}
	if (name === 'pwsh' || name === 'powershell') {
		return { kind: 'powershell', isDefault: true };
	}
	return { kind: platform === 'win32' ? 'powershell' : 'posix', isDefault: false };
}
