import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import { dialsFrom } from './host-name.ts';
import { guessedPlain, withText, type Draft } from './draft.ts';
import { securityStep, stepsOf, type TextField, type Typed } from './fields.ts';
import { fileFields, isEncryptedKey } from './file-problems.ts';
import { absolutePath } from './local-paths.ts';
import { draftFrom } from './pasted.ts';
import { askText, isLeft } from './steps.ts';
import { away, back, takeFurtherSteps, type Left } from './take-steps.ts';
import { confirmPlainPassword, findBadFile, findSchemes, tryDraft, type Failure } from './try-draft.ts';

export interface NewConnection {
	readonly draft: Draft;
	/** False if the user saves it although it fails. */
	readonly isReachable: boolean;
}

/** The input of a wizard that was closed, by Escape or by another input box. It stays in memory only. */
let unfinished: Typed | undefined;

/** Asks for the cluster in one box, unless `text` is its answer. Then it connects, and asks only for what failed. */
export async function askNewConnection(text: string | undefined): Promise<NewConnection | undefined> {
	const typed = (text === undefined ? unfinished : undefined) ?? new Map<string, string>();
	const result = await new Wizard(typed).run(text);
	// The next cluster can be another one, which must not get them.
	typed.delete('password');
	typed.delete('passphrase');
	unfinished = result ? undefined : typed;
	return result;
}

const fileSteps: readonly TextField[] = [...fileFields, 'passphrase'];

class Wizard {
	readonly #title = t('Add an etcd connection');
	readonly #typed: Typed;
	/** The text of the first box, and the draft that has grown from it. */
	#last: { readonly text: string; draft: Draft } | undefined;
	/** The user has seen the warnings about the files. */
	#areFilesAccepted = false;
	#isPlainAccepted = false;

	constructor(typed: Typed) {
		this.#typed = typed;
	}

	async run(text: string | undefined): Promise<NewConnection | undefined> {
		let answer: Draft | NewConnection | Left = text === undefined ? back : await this.#read(text);
		while (answer !== away) {
			if (answer !== back && 'isReachable' in answer) {
				return answer;
			}
			answer = answer === back ? await this.#askCluster() : await this.#advance(answer);
		}
		return undefined;
	}

	async #askCluster(): Promise<Draft | Left> {
		const text = await askText(
			{ title: this.#title, step: 1, totalSteps: 1 },
			{
				prompt: t('Client URLs of one or more members, or an etcdctl command with its flags or ETCDCTL_ variables'),
				placeholder: 'https://10.0.0.1:2379',
				value: this.#typed.get('cluster') ?? '',
				keep: kept => this.#typed.set('cluster', kept),
				problem(typed) {
					const read = draftFrom(typed);
					return typeof read === 'string' ? read : undefined;
				},
			},
		);
		return isLeft(text) ? text : this.#read(text);
	}

	async #read(text: string): Promise<Draft | Left> {
		this.#typed.set('cluster', text);
		if (text === this.#last?.text) {
			return this.#last.draft;
		}
		const pasted = draftFrom(text);
		if (typeof pasted === 'string') {
			return back;
		}
		let { connection } = pasted;
		for (const field of fileFields) {
			connection = withText(connection, field, absolutePath(connection[field] ?? ''));
		}
		const given = { ...connection, ...pasted.secrets };
		[...fileFields, 'user' as const, 'password' as const]
			.filter(field => given[field] !== undefined)
			.forEach(field => this.#typed.delete(field));
		this.#areFilesAccepted = false;
		this.#isPlainAccepted = false;
		this.#last = { text, draft: { ...pasted, connection, isKeyEncrypted: await isEncryptedKey(connection.keyFile) } };
		return this.#last.draft;
	}

	/** Finds the next obstacle, and asks about it. */
	async #advance(given: Draft): Promise<Draft | NewConnection | Left> {
		if (this.#last) {
			this.#last.draft = given;
		}
		const badFile = this.#areFilesAccepted ? undefined : await findBadFile(given);
		if (badFile) {
			const steps = stepsOf(fileSteps.slice(fileSteps.indexOf(badFile)), this.#typed);
			const security = given.connection.skipVerify ? 'unverified' : 'files';
			const answer = await takeFurtherSteps<Draft>(this.#title, steps, { ...given, security, hasFoundFiles: false });
			this.#areFilesAccepted = !isLeft(answer);
			return answer;
		}
		const draft = await findSchemes(given);
		if (!draft) {
			return back;
		}
		const plain = guessedPlain(draft);
		if (draft.hasUser && plain.length > 0 && !this.#isPlainAccepted) {
			this.#isPlainAccepted = await confirmPlainPassword(plain);
			if (!this.#isPlainAccepted) {
				return back;
			}
		}
		const result = await tryDraft(draft);
		return result ? this.#askAbout(result, draft) : back;
	}

	async #askAbout(failure: Failure, draft: Draft): Promise<Draft | NewConnection | Left> {
		const { stage, message, certificate, isNameMismatch } = failure;
		const reason = message.replace(/[.。]?$/, '.');
		if (stage === 'passed' || stage === 'etcd' || stage === 'permission') {
			return { draft, isReachable: true };
		}
		if (stage === 'authentication') {
			return takeFurtherSteps(this.#title, stepsOf(['user', 'password'], this.#typed), draft, reason);
		}
		if (stage !== 'tls') {
			return this.#offerToSave(failure, draft, t('Change Address'), () => Promise.resolve(back));
		}
		const askTrust = async (): Promise<Draft | Left> => {
			const steps = isNameMismatch
				? stepsOf(['serverName'], this.#typed)
				: [securityStep(certificate === undefined ? [] : ['plain']), ...stepsOf(fileSteps, this.#typed)];
			const answer = await takeFurtherSteps(this.#title, steps, draft, reason);
			if (!isLeft(answer) && !isNameMismatch) {
				this.#areFilesAccepted = answer.security !== 'kubeadm' && !answer.hasFoundFiles;
				if (!this.#areFilesAccepted) {
					fileFields.forEach(field => this.#typed.delete(field));
				}
			}
			return answer;
		};
		// If the user's choice fails, too, the cluster may be the problem, as with expired certificates.
		const isNew = isNameMismatch ? !this.#typed.has('serverName') : draft.security === undefined;
		return isNew ? askTrust() : this.#offerToSave(failure, draft, t('Change TLS Settings'), askTrust);
	}

	async #offerToSave(
		{ endpoint, message, advice }: Failure,
		draft: Draft,
		change: string,
		ask: () => Promise<Draft | Left>,
	): Promise<Draft | NewConnection | Left> {
		const save = t('Save Anyway');
		const detail = [advice ?? '', t('Quorum connects from {0}.', dialsFrom())].join(' ').trim();
		const chosen = await window.showWarningMessage(`${endpoint}: ${message}`, { modal: true, detail }, change, save);
		if (chosen === save) {
			return { draft, isReachable: false };
		}
		return chosen === change ? ask() : away;
	}
}
