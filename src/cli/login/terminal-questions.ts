import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readText } from '../../base/node/read-file.ts';
import type { HostKey, LoginQuestions, SudoLogin } from '../../net/ssh/login-questions.ts';
import { askLine } from '../ask-password.ts';

/** A password from `file` is for all hosts. After a refusal, the command has no password, and asks for none. */
export async function openTerminalQuestions(file: string | undefined): Promise<LoginQuestions> {
	const given = file === undefined ? undefined : await readPassword(file);
	// `quorum watch` logs in again and again, so the answers last as long as the command.
	const typed = new Map<string, string>();
	const distrusted = new Set<string>();
	let isRefused = false;
	const askPassword = async ({ user, host }: SudoLogin, signal: AbortSignal): Promise<string | undefined> => {
		if (!isRefused && !typed.has(user)) {
			const prompt = t('Password for sudo of {0} on {1} (press Enter to go on without root):', user, host);
			typed.set(user, await askLine([prompt], { isHidden: true, signal }));
		}
		return typed.get(user);
	};
	const askToTrust = async ({ host, type, fingerprint }: HostKey, signal: AbortSignal): Promise<boolean> => {
		const lines = [
			t('The SSH host key of {0} is unknown. Its {1} fingerprint is {2}.', host, type, fingerprint),
			`${t('Trust this key, and add it to known_hosts?')} [y/N]`,
		];
		if (distrusted.has(fingerprint) || !/^(y|yes|是)$/i.test((await askLine(lines, { signal })).trim())) {
			distrusted.add(fingerprint);
		}
		return !distrusted.has(fingerprint);
	};
	return {
		recallPassword: async ({ user }) => (isRefused ? undefined : (given ?? typed.get(user))),
		keepPassword: () => undefined,
		async forgetPassword() {
			isRefused = true;
			typed.clear();
		},
		...(process.stdin.isTTY && { askPassword, askToTrust }),
	};
}

async function readPassword(file: string): Promise<string> {
	const [password] = (await readText(file)).split(/[\r\n]/);
	if (!password) {
		throw new ExpectedError(t('The first line of {0} must be the password for sudo.', file));
	}
	return password;
}
