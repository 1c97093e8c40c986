import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { oneAtATime } from '../../base/node/wait.ts';
import { loadLoginQuestions, type HostKey, type LoginQuestions, type SudoLogin } from './login-questions.ts';
import { NotRunError } from './ssh.ts';

/** There is one terminal or window for all runs. */
const askInTurn = oneAtATime();

/** What is known of one password. */
interface Trial {
	readonly inTurn: ReturnType<typeof oneAtATime>;
	isAccepted: boolean;
	/** The host that has refused it, or has not responded to it. */
	failedOn?: string;
}

/** What the user has answered in one run, so that nothing is asked twice. */
export class LoginAnswers {
	/** By user. */
	readonly #passwords = new Map<string, string | undefined>();
	/** By fingerprint. */
	readonly #trusted = new Map<string, boolean>();
	readonly #trials = new Map<string, Trial>();
	#openQuestions = 0;
	#answeredAt = 0;

	/** The time that the user takes does not count against a host. */
	hasAskedSince(time: number): boolean {
		return this.#openQuestions > 0 || this.#answeredAt > time;
	}

	/** Undefined if nobody can be asked. */
	async findKeyQuestion(signal: AbortSignal): Promise<((key: HostKey) => Promise<boolean>) | undefined> {
		const ask = (await loadLoginQuestions())?.askToTrust;
		return ask && (key => this.#askOnce(this.#trusted, key.fingerprint, signal, () => ask(key, signal)));
	}

	/**
	 * Calls `give` with the sudo password, which throws `NotRunError` if sudo refuses. Returns false if there is no password.
	 * Until one host has accepted a password, only one gets it at a time, and after a failure none does: that locks accounts.
	 */
	async giveSudoPassword(
		login: SudoLogin,
		signal: AbortSignal,
		give: (password: string) => Promise<void>,
	): Promise<boolean> {
		const questions = await loadLoginQuestions();
		const password = questions && (await this.#findPassword(questions, login, signal));
		if (!questions || !password) {
			return false;
		}
		const trial = this.#trials.get(password) ?? { inTurn: oneAtATime(), isAccepted: false };
		this.#trials.set(password, trial);
		const attempt = async (): Promise<void> => {
			signal.throwIfAborted();
			if (trial.failedOn !== undefined) {
				throw new ExpectedError(
					t('{0}: Quorum did not try the sudo password, because it failed on {1}.', login.host, trial.failedOn),
				);
			}
			try {
				await give(password);
			} catch (error) {
				if (error instanceof NotRunError || !trial.isAccepted) {
					trial.failedOn = login.host;
					await questions.forgetPassword(password);
				}
				throw error;
			}
			trial.isAccepted = true;
			questions.keepPassword(login, password);
		};
		const wasFirst = await trial.inTurn(async () => !trial.isAccepted && attempt().then(() => true));
		if (!wasFirst) {
			await attempt();
		}
		return true;
	}

	async #findPassword(questions: LoginQuestions, login: SudoLogin, signal: AbortSignal): Promise<string | undefined> {
		const { askPassword } = questions;
		const recalled = await questions.recallPassword(login);
		// A host that is late must not ask again for what has just failed on another one.
		const [failed] = [...this.#trials].find(([, { failedOn }]) => failedOn !== undefined) ?? [];
		const known = recalled ?? this.#passwords.get(login.user) ?? failed;
		if (known !== undefined || !askPassword) {
			return known;
		}
		return this.#askOnce(this.#passwords, login.user, signal, () => askPassword(login, signal));
	}

	async #askOnce<T>(answers: Map<string, T>, key: string, signal: AbortSignal, ask: () => Promise<T>): Promise<T> {
		this.#openQuestions++;
		try {
			return await askInTurn(async () => {
				if (!answers.has(key)) {
					signal.throwIfAborted();
					const answer = await ask();
					// The end of this login is no answer for the other hosts.
					signal.throwIfAborted();
					answers.set(key, answer);
				}
				return answers.get(key) as T;
			});
		} finally {
			this.#openQuestions--;
			this.#answeredAt = Date.now();
		}
	}
}
