import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { TextChange } from '../../changes/request.ts';
import type { Plan } from '../../plan.ts';
import { encryptionFlag, hasOtherUse, type NamedFile } from '../../rollout/named-files.ts';
import type { RolloutRequest } from '../../rollout/request.ts';
import { digestOf } from '../changes/hosts/new-texts.ts';
import { inFormOf } from '../changes/hosts/read-edits.ts';
import { findRealFile } from '../changes/node-file.ts';
import type { NodeLogin } from '../changes/node-login.ts';

/** The files in the folder of the kubeadm file. Each is read once, so all nodes get the same text. */
export class Beside {
	readonly #request: RolloutRequest;
	readonly #texts = new Map<string, Promise<string | undefined>>();
	readonly #flags = new Map<string, string>();

	constructor(request: RolloutRequest) {
		this.#request = request;
	}

	/** Of the kubeadm file. */
	get name(): string {
		return this.#request.name;
	}

	/** Undefined if there is none. Throws `ExpectedError` if two flags would get the same file. */
	async read({ name, flag }: NamedFile): Promise<string | undefined> {
		if (name === this.name.replace(/^.*[/\\]/, '') || /^\.*$|\\/.test(name)) {
			return undefined;
		}
		const reading = this.#texts.get(name) ?? this.#request.readBeside(name);
		const first = this.#flags.get(name) ?? flag;
		this.#texts.set(name, reading);
		this.#flags.set(name, first);
		const text = await reading;
		if (text !== undefined && first !== flag) {
			throw new ExpectedError(t('{0} and {1} both name a file {2}. Give one of them another name.', first, flag, name));
		}
		return text;
	}

	/** Stands for the kubeadm file and for those that were read so far. */
	async identify(salt: string): Promise<NonNullable<Plan['rollout']>> {
		const texts = await Promise.all(this.#texts.values());
		return { beside: [...this.#texts.keys()], digest: digestOfFiles(salt, [this.#request.text, ...texts]) };
	}

	/** Those that were read so far. */
	async list(): Promise<{ readonly path: string; readonly text: string }[]> {
		const all = await Promise.all([...this.#texts].map(async ([path, text]) => ({ path, text: await text })));
		return all.flatMap(({ path, text }) => (text === undefined ? [] : [{ path, text }]));
	}
}

/** Whether the kubeadm file and those beside it are still as they were for a plan. */
export async function hasSameFiles(request: RolloutRequest, { id, rollout }: Plan): Promise<boolean> {
	const texts = await Promise.all((rollout?.beside ?? []).map(name => request.readBeside(name)));
	return rollout?.digest === digestOfFiles(id, [request.text, ...texts]);
}

function digestOfFiles(salt: string, texts: readonly (string | undefined)[]): string {
	return digestOf(salt, JSON.stringify(texts));
}

/** The changes that give a node the user's copies of these files. Throws `ExpectedError` if one is nowhere, or must not change. */
export async function planCopies(
	{ machine: { name: host, state }, shell }: NodeLogin,
	component: string,
	files: readonly NamedFile[],
	beside: Beside,
): Promise<TextChange[]> {
	const changes: TextChange[] = [];
	for (const file of files) {
		const { flag, path, name } = file;
		const [text, real] = await Promise.all([beside.read(file), findRealFile(shell, host, path)]);
		if (text === undefined && !real) {
			throw new ExpectedError(
				t('{0} names {1}, which {2} does not have. Save it as {3} beside {4}.', flag, path, host, name, beside.name),
			);
		}
		if (text === undefined || (real && inFormOf(real.text, text) === real.text)) {
			continue;
		}
		if (flag === encryptionFlag) {
			throw new ExpectedError(
				t(
					'{0} differs from {1} on {2}. A rollout does not change encryption keys, because what is written with the new keys cannot be read with the old ones.',
					name,
					path,
					host,
				),
			);
		}
		if (hasOtherUse([path, real?.target ?? path], flag, state)) {
			throw new ExpectedError(
				t(
					'{0} would overwrite {1}, which {2} needs for something else. Give {3} another path.',
					name,
					path,
					host,
					flag,
				),
			);
		}
		changes.push({ kind: 'write-file', host, path, original: real?.text, text, component });
	}
	return changes;
}
