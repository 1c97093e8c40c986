import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, extname, isAbsolute, join } from 'node:path';
import { detailsOf } from './errors.ts';

const isWindows = process.platform === 'win32';

/**
 * The file that Go starts for a command: a bare name is searched in `PATH`, and Windows adds the extensions of `PATHEXT`.
 * The current directory is never searched, because it can be a cloned repository.
 */
export function findProgram(command: string, env: NodeJS.ProcessEnv): string | undefined {
	if (!isWindows && command.includes('/')) {
		return command;
	}
	const folders = variableOf(env, 'PATH')
		.split(delimiter)
		.map(folder => (isWindows ? folder.replaceAll('"', '') : folder));
	const paths = /[/\\]/.test(command) ? [command] : folders.filter(isAbsolute).map(folder => join(folder, command));
	const known = (variableOf(env, 'PATHEXT') || '.com;.exe;.bat;.cmd').toLowerCase().split(';').filter(Boolean);
	// npm installs a shell script without an extension next to each .cmd file.
	const extensions = isWindows ? [...(extname(command) === '' ? [] : ['']), ...known] : [''];
	return paths.flatMap(path => extensions.map(extension => path + extension)).find(isProgram);
}

/** Empty if it is not set. */
export function variableOf(env: NodeJS.ProcessEnv, name: string): string {
	return Object.entries(env).findLast(([key]) => keyOf(key) === keyOf(name))?.[1] ?? '';
}

/** Later variables replace earlier ones, on Windows also in another case: `PATH` replaces `Path`. */
export function mergeVariables(...all: readonly NodeJS.ProcessEnv[]): NodeJS.ProcessEnv {
	return Object.fromEntries(new Map(all.flatMap(Object.entries).map(entry => [keyOf(entry[0]), entry])).values());
}

function keyOf(name: string): string {
	return isWindows ? name.toUpperCase() : name;
}

function isProgram(path: string): boolean {
	try {
		accessSync(path, constants.X_OK);
		return statSync(path).isFile();
	} catch (error) {
		if (detailsOf(error).code === '') {
			throw error;
		}
		return false;
	}
}
