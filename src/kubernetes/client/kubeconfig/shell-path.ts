import { startProgram } from '../../../base/node/start-program.ts';

/** Shells with many plugins take seconds to start. */
const deadlineMs = 10_000;
const mark = '__quorum_path__';

let asked: Promise<string | undefined> | undefined;

/**
 * The PATH of the user's shell, because a window that was opened from a desktop has a shorter one without credential
 * plugins. Read once; undefined if the shell fails.
 */
export function shellPath(env: NodeJS.ProcessEnv): Promise<string | undefined> {
	asked ??= process.platform === 'win32' ? Promise.resolve(undefined) : ask(env);
	return asked;
}

function ask(env: NodeJS.ProcessEnv): Promise<string | undefined> {
	const shell = env['SHELL'];
	if (shell === undefined || !/\/(ba|z|da|k|fi)?sh$/.test(shell)) {
		return Promise.resolve(undefined);
	}
	return new Promise(resolve => {
		const child = startProgram(shell, ['-ilc', `printf '${mark}%s${mark}' "$PATH"`], {
			stdio: ['ignore', 'pipe', 'ignore'],
			env,
			detached: true,
			timeout: deadlineMs,
			killSignal: 'SIGKILL',
		});
		let output = '';
		child.stdout.on('data', (data: Buffer) => (output = (output + data.toString()).slice(-100_000)));
		// If the shell fails, the PATH is unchanged.
		child.on('error', () => resolve(undefined));
		child.on('close', () => resolve(new RegExp(`${mark}(.+)${mark}`, 's').exec(output)?.[1]));
	});
}
