import { env, window, type Terminal } from 'vscode';
import { writeTerminalLine, type ShellKind } from '../../app/terminal/terminal-line.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { findProgram } from '../../base/node/find-program.ts';
import { readLoginUser } from '../../net/ssh/login-user.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { chooseShell } from './terminal-shell.ts';

/** A shell without the integration of VS Code does not report its prompt. */
const promptMs = 2000;

/** Types a command into a new terminal, without Enter. One that is open can be in the middle of anything. Returns the line. */
export async function typeInTerminal(command: string, host: SshHost | undefined): Promise<string> {
	const { kind, isDefault } = chooseShell(env.shell, process.platform);
	const login = host && { ...host, sudo: (await readLoginUser(host)) !== 'root' };
	const line = writeTerminalLine(command, kind, login);
	if (line === undefined) {
		throw new ExpectedError(t('This command cannot be typed as one line. Copy it instead.'));
	}
	const terminal = window.createTerminal({
		name: host?.name ?? 'Quorum',
		...(!isDefault && { shellPath: findShell(kind) }),
		// The Python extension sends a line with Enter to each new terminal that is not hidden.
		hideFromUser: true,
	});
	const ready = untilPrompt(terminal);
	terminal.show();
	await ready;
	terminal.sendText(line, false);
	return line;
}

function findShell(kind: ShellKind): string {
	const [wanted, fallback] = kind === 'posix' ? ['bash', '/bin/sh'] : ['pwsh', 'powershell.exe'];
	return findProgram(wanted, process.env) ?? fallback;
}

function untilPrompt(terminal: Terminal): Promise<void> {
	return new Promise(resolve => {
		const end = (): void => {
			clearTimeout(timer);
			listening.dispose();
			resolve();
		};
		const timer = setTimeout(end, promptMs);
		const listening = window.onDidChangeTerminalShellIntegration(event => event.terminal === terminal && end());
	});
}
