import { accessSync, constants, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(dirname(fileURLToPath(import.meta.url)), '..', '..');

/** Cache for slow downloads and builds, by version. It is outside the project, so that it survives a fresh clone. */
export function cacheDir() {
	if (process.env.QUORUM_CACHE) return resolve(process.env.QUORUM_CACHE);
	if (process.platform === 'darwin') return join(homedir(), 'Library', 'Caches', 'quorum');
	if (process.platform === 'win32') {
		return join(process.env.LOCALAPPDATA ?? join(homedir(), 'AppData', 'Local'), 'quorum');
	}
	return join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorum');
}

export const exeSuffix = process.platform === 'win32' ? '.exe' : '';

export function isExecutable(file) {
	try {
		accessSync(file, constants.X_OK);
		return statSync(file).isFile();
	} catch (error) {
		if (['ENOENT', 'EACCES', 'ENOTDIR'].includes(error.code)) return false;
		throw error;
	}
}

/** The first executable file of that name on the PATH, or undefined. */
export function which(command, path = process.env.PATH ?? '') {
	return path
		.split(delimiter)
		.filter(dir => dir !== '')
		.map(dir => join(dir, command + exeSuffix))
		.find(isExecutable);
}

/** The environment, with the commands of the development dependencies on the PATH. */
export function toolsEnv(extra = {}) {
	return {
		...process.env,
		PATH: `${join(root, 'node_modules', '.bin')}${delimiter}${process.env.PATH ?? ''}`,
		...extra,
	};
}
