import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { lastLineOf } from '../route/command.ts';
import type { LoginAnswers } from './login-answers.ts';
import { sshWords } from './ssh-command.ts';
import type { SshHost } from './ssh-host.ts';
import { describeDenial, NotRunError } from './ssh.ts';

/** As whom the commands on a host run. */
export interface Rights {
	readonly usesSudo: boolean;
	/** Why they do not run as root, and what to do about it. */
	readonly refusal?: string | undefined;
}

/** The talk with `sessionCommand`. */
export interface Dialog {
	/** Throws if `ssh` has ended. */
	next(): Promise<{ readonly kind: string; readonly content: string }>;
	send(line: string): void;
}

/** The words of sudo, and of sudo-rs. */
const wantsPassword = /a password is required|authentication is required/;

/** Returns when the shell of a session takes input. Throws `ExpectedError` if sudo refuses a password. */
export async function startShell(
	host: SshHost,
	dialog: Dialog,
	answers: LoginAnswers,
	signal: AbortSignal,
): Promise<Rights> {
	const { kind, content } = await dialog.next();
	if (kind === 'shell') {
		return { usesSudo: content === 'sudo' };
	}
	const [user = '', ...words] = content.split(' ');
	const refusal = words.join(' ');
	const login = { key: JSON.stringify([user, ...sshWords(host)]), user, host: host.name };
	const give = (password: string): Promise<void> => givePassword(host, dialog, password);
	if (wantsPassword.test(refusal) && (await answers.giveSudoPassword(login, signal, give))) {
		return { usesSudo: true };
	}
	dialog.send('user\n');
	await dialog.next();
	return { usesSudo: false, refusal: describeRefusal(host.name, user, refusal) };
}

/** Only after the prompt is it certain that sudo reads the password, and no other program. */
async function givePassword({ name }: SshHost, dialog: Dialog, password: string): Promise<void> {
	dialog.send('sudo\n');
	if ((await dialog.next()).kind !== 'prompt') {
		return;
	}
	dialog.send(`${password}\n`);
	if ((await dialog.next()).kind !== 'shell') {
		throw new NotRunError(t('{0}: sudo has refused the password.', name));
	}
}

function describeRefusal(name: string, user: string, refusal: string): string {
	if (/must have a tty/.test(refusal)) {
		const setting = `Defaults:${user} !requiretty`;
		return t('{0}: sudo requires a terminal. Add `{1}` with visudo, or log in as root.', name, setting);
	}
	if (wantsPassword.test(refusal)) {
		return forFrontEnd({
			commandLine: t(
				'{0}: permission denied. Enter the sudo password in a terminal, or add --sudo-password-file FILE. {1}',
				name,
				lastLineOf(refusal),
			),
			editor: t('{0}: permission denied, because no sudo password was entered.', name),
		});
	}
	return describeDenial(name, lastLineOf(refusal));
}
