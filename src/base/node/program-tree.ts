import { join } from 'node:path';
import { batchCommand } from '../shell/batch-command.ts';
import type { Readable } from 'node:stream';
import { detailsOf } from './errors.ts';
import { startProgram } from './start-program.ts';

export type ProgramTree = ReturnType<typeof startProgram> & { stdout: Readable; stderr: Readable };

const isWindows = process.platform === 'win32';

/** Starts a program, or on Windows also a batch file, without input. `endTree` can end it with the processes that it starts. */
export function startTree(file: string, args: readonly string[], env: NodeJS.ProcessEnv): ProgramTree {
	const batch = isWindows && /\.(cmd|bat)$/i.test(file) ? batchCommand(file, args) : undefined;
	return startProgram(batch ? ofWindows('cmd.exe') : file, batch ?? args, {
		stdio: ['ignore', 'pipe', 'pipe'],
		env: { ...env, ...(isWindows && { NoDefaultCurrentDirectoryInExePath: '1' }) },
		windowsVerbatimArguments: batch !== undefined,
		windowsHide: true,
		// A process group of its own.
		detached: !isWindows,
	});
}

export function endTree(child: ProgramTree): void {
	// A process that survives would keep the pipes open, and the caller waiting.
	child.stdout.destroy();
	child.stderr.destroy();
	if (child.pid === undefined) {
		return;
	}
	if (isWindows) {
		// After its end, the ID can belong to another process.
		if (child.exitCode === null) {
			const args = ['/pid', String(child.pid), '/t', '/f'];
			const taskkill = startProgram(ofWindows('taskkill.exe'), args, {
				stdio: 'ignore',
				windowsHide: true,
				timeout: 5000,
			});
			taskkill.on('error', () => child.kill()).on('exit', () => child.kill());
		}
		return;
	}
	try {
		process.kill(-child.pid, 'SIGKILL');
	} catch (error) {
		// The process has already exited.
		if (detailsOf(error).code !== 'ESRCH') {
			throw error;
		}
	}
}

function ofWindows(program: string): string {
	return join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', program);
}
