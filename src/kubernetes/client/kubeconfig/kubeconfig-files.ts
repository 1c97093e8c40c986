import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { delimiter, join, resolve } from 'node:path';
import { messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { readKubeconfig, type Kubeconfig } from './kubeconfig.ts';
import { serviceAccountToken } from './service-account.ts';
import { homeFolder } from '../../../base/node/state-folder.ts';

/** The files that kubectl reads, and `more`: those of `KUBECONFIG` or else the default file, then the pod's service account. */
export function kubeconfigPaths(env: NodeJS.ProcessEnv, more: readonly string[] = []): string[] {
	const listed = env['KUBECONFIG'] ? listedPaths(env) : [defaultFile(env)];
	const paths = [...listed, ...serviceAccountToken(env), ...more.map(path => path.replace(tilde, homeFolder()))];
	return [...new Set(paths.map(path => resolve(path)))];
}

/** Why a file of `KUBECONFIG` is not found although the user sees it. */
export function notesOnTilde(env: NodeJS.ProcessEnv): string[] {
	return listedPaths(env)
		.filter(path => tilde.test(path))
		.map(path => t('KUBECONFIG contains {0}. Like kubectl, Quorum does not expand ~. Use the full path.', path));
}

const tilde = /^~(?=[/\\]|$)/;

function listedPaths(env: NodeJS.ProcessEnv): string[] {
	return (env['KUBECONFIG'] ?? '').split(delimiter).filter(path => path !== '');
}

/** On Windows, kubectl takes the first of three home directories that has the file. Source: client-go, util/homedir */
function defaultFile({ HOME, HOMEDRIVE, HOMEPATH }: NodeJS.ProcessEnv): string {
	const fileIn = (home: string): string => join(home, '.kube', 'config');
	const homes = process.platform === 'win32' ? [HOME, HOMEDRIVE && HOMEPATH && HOMEDRIVE + HOMEPATH] : [];
	return homes.flatMap(home => (home ? fileIn(home) : [])).find(existsSync) ?? fileIn(homeFolder());
}

/** The content of a file, or the reason why it could not be read. */
export type FoundKubeconfig = Kubeconfig | { readonly file: string; readonly problem: string };

/**
 * Reads kubeconfigs, and reads a file again only if its modification time or size changed. Stores names and addresses, no
 * secrets. Missing files are ignored.
 */
export class KubeconfigFiles {
	readonly #known = new Map<string, { readonly stamp: string; readonly found: FoundKubeconfig }>();

	async read(paths: readonly string[]): Promise<FoundKubeconfig[]> {
		const found = await Promise.all(paths.map(path => this.#readOne(path)));
		return found.filter(each => each !== undefined);
	}

	async #readOne(file: string): Promise<FoundKubeconfig | undefined> {
		const stamp = await stampOf(file);
		if (stamp === undefined) {
			this.#known.delete(file);
			return undefined;
		}
		const known = this.#known.get(file);
		if (known?.stamp === stamp) {
			return known.found;
		}
		const found = await readKubeconfig(file).catch((error: unknown) => ({ file, problem: messageOf(error) }));
		this.#known.set(file, { stamp, found });
		return found;
	}
}

/** Changes when the file is written; undefined if it does not exist. */
async function stampOf(file: string): Promise<string | undefined> {
	try {
		const { mtimeMs, size, ino } = await stat(file);
		return `${mtimeMs} ${size} ${ino}`;
	} catch (error) {
		// Other errors are reported when the file is read.
		return Object(error).code === 'ENOENT' ? undefined : messageOf(error);
	}
}
