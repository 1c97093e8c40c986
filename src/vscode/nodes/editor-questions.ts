import * as v from 'valibot';
import { CancellationTokenSource, window, type SecretStorage } from 'vscode';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { oneAtATime } from '../../base/node/wait.ts';
import type { HostKey, LoginQuestions, SudoLogin } from '../../net/ssh/login-questions.ts';
import type { Log } from '../log.ts';

/** One secret has all passwords, by the key of their login, so that a refused one can be removed for every host. */
const secretName = 'sudoPasswords';
const storedShape = v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.string()));

/** A password lasts as long as the window, and only for the hosts that have accepted it. The user can have it stored. */
export const openEditorQuestions = memoize((storage: SecretStorage, log: Log): LoginQuestions => {
	const known = new Map<string, string>();
	const wishes = new Map<string, Promise<boolean>>();
	const inTurn = oneAtATime();
	const readStored = async (): Promise<[string, string][]> => {
		const parsed = v.safeParse(storedShape, await storage.get(secretName));
		return parsed.success ? Object.entries(parsed.output) : [];
	};
	const editStored = (edit: (entries: [string, string][]) => [string, string][]): Promise<void> =>
		inTurn(async () => {
			const entries = edit(await readStored());
			await (entries.length > 0
				? storage.store(secretName, JSON.stringify(Object.fromEntries(entries)))
				: storage.delete(secretName));
		});
	const storeIfWanted = async ({ key, user }: SudoLogin, password: string): Promise<void> => {
		const wish = wishes.get(password) ?? askToStore(user);
		wishes.set(password, wish);
		if ((await wish) && known.get(key) === password) {
			await editStored(entries => [...entries, [key, password]]);
		}
	};
	return {
		async recallPassword({ key }) {
			const password = known.get(key) ?? new Map(await inTurn(readStored)).get(key);
			if (password !== undefined) {
				known.set(key, password);
			}
			return password;
		},
		askPassword,
		keepPassword(login, password) {
			if (known.get(login.key) !== password) {
				known.set(login.key, password);
				storeIfWanted(login, password).catch((error: unknown) => log.failure(error));
			}
		},
		forgetPassword(password) {
			wishes.delete(password);
			known.forEach((each, key) => each === password && known.delete(key));
			return editStored(entries => entries.filter(([, each]) => each !== password));
		},
		askToTrust,
	};
});

async function askPassword({ user, host }: SudoLogin, signal: AbortSignal): Promise<string | undefined> {
	const cancellation = new CancellationTokenSource();
	const cancel = (): void => cancellation.cancel();
	signal.addEventListener('abort', cancel);
	try {
		const title = t('Password for sudo of {0} on {1}', user, host);
		const prompt = t('Quorum also uses it for the other hosts of this cluster. Without it, only a part can be read.');
		return await window.showInputBox({ title, prompt, password: true, ignoreFocusOut: true }, cancellation.token);
	} finally {
		signal.removeEventListener('abort', cancel);
		cancellation.dispose();
	}
}

async function askToStore(user: string): Promise<boolean> {
	const store = t('Save Password');
	const question = t('Save the sudo password of {0} in the secret storage of VS Code?', user);
	return (await window.showInformationMessage(question, store)) === store;
}

async function askToTrust({ host, type, fingerprint }: HostKey): Promise<boolean> {
	const trust = t('Trust Key');
	const detail = t('The SSH host key of {0} is unknown. Its {1} fingerprint is {2}.', host, type, fingerprint);
	const question = t('Trust this key, and add it to known_hosts?');
	return (await window.showWarningMessage(question, { modal: true, detail }, trust)) === trust;
}
