import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, runVisibly } from './exec.mjs';
import { root, toolsEnv } from './paths.mjs';

const readLock = file => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).packages : {});

/** Whether the installed packages match the lock file, except optional ones for other platforms. */
function isAsLocked() {
	const wanted = Object.entries(readLock(join(root, 'package-lock.json'))).filter(([path]) => path !== '');
	const installed = readLock(join(root, 'node_modules', '.package-lock.json'));
	const same = ([path, { version, optional }]) =>
		installed[path] === undefined ? optional === true : installed[path].version === version;
	return wanted.every(same);
}

export async function ensureNodeModules() {
	if (isAsLocked()) return 'as locked';
	await run('npm', ['ci', '--no-audit', '--no-fund'], { cwd: root });
	return 'npm ci';
}

/** Runs this Node.js, with its output in this terminal or in the file `output`; returns the exit code. */
export function runNode(args, { cwd = root, env = {}, output, signal } = {}) {
	return runVisibly(process.execPath, args, { cwd, env: toolsEnv(env), output, signal });
}
