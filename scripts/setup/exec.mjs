import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

const running = new Set();
let exiting = false;

/** Each child has its own process group, so that its descendants end with it. */
const grouped = process.platform !== 'win32';

/** Ends a child and its process group. Ignores a group that has already exited. */
export function endChild(child, signal = 'SIGTERM') {
	if (child.pid === undefined) return;
	try {
		if (grouped) process.kill(-child.pid, signal);
		else child.kill(signal);
	} catch (error) {
		if (error.code !== 'ESRCH') throw error;
	}
}

/** Starts a process that ends with this one, except after SIGKILL. */
export function start(command, args, options = {}) {
	const child = spawn(command, args, { ...options, detached: grouped });
	running.add(child);
	child.once('close', () => running.delete(child));
	child.once('error', () => running.delete(child));
	return child;
}

process.on('exit', () => {
	for (const child of running) endChild(child, 'SIGKILL');
});

for (const [signal, code] of [
	['SIGINT', 130],
	['SIGTERM', 143],
	['SIGHUP', 129],
]) {
	process.on(signal, () => {
		if (exiting) return;
		exiting = true;
		for (const child of running) endChild(child, 'SIGTERM');
		// Children get this time to clean up before they are killed.
		const deadline = Date.now() + 10_000;
		const wait = setInterval(() => {
			if (running.size > 0 && Date.now() < deadline) return;
			clearInterval(wait);
			process.exit(code);
		}, 50);
	});
}

/** Runs a command and returns its output. Errors contain the command and the end of its output. */
export function run(command, args, { cwd, env, input } = {}) {
	return new Promise((resolve, reject) => {
		const child = start(command, args, { cwd, env, stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'] });
		let stdout = '';
		let both = '';
		child.stdout.on('data', data => {
			stdout += data;
			both += data;
		});
		child.stderr.on('data', data => (both += data));
		child.on('error', reject);
		child.on('close', (code, signal) => {
			// This process is exiting and has ended the child itself.
			if (exiting) return;
			if (code === 0) resolve(stdout);
			else {
				const tail = both.trimEnd().split('\n').slice(-25).join('\n');
				reject(new Error(`${[command, ...args].join(' ')}\nended with ${signal ?? code}:\n${tail}`));
			}
		});
		if (input !== undefined) child.stdin.end(input);
	});
}

/** Runs a command with its output in this terminal or in the file `output`; returns the exit code. `signal` kills it. */
export function runVisibly(command, args, { cwd, env, output, signal } = {}) {
	return new Promise((resolve, reject) => {
		const target = output === undefined ? 'inherit' : openSync(output, 'w');
		const child = start(command, args, { cwd, env, stdio: ['ignore', target, target] });
		const kill = () => endChild(child, 'SIGKILL');
		signal?.addEventListener('abort', kill);
		child.on('error', reject);
		child.on('close', (code, endedBy) => {
			signal?.removeEventListener('abort', kill);
			if (typeof target === 'number') closeSync(target);
			if (exiting) return;
			if (endedBy !== null) console.error(`${[command, ...args].join(' ')}: ended by ${endedBy}`);
			resolve(endedBy === null ? code : 128);
		});
	});
}

export const seconds = since => `${((performance.now() - since) / 1000).toFixed(1)} s`;

/** Runs one setup step and prints a line with its duration. `work` can return a note for the line. */
export async function step(label, work) {
	const since = performance.now();
	try {
		const note = await work();
		console.log(`  ${label}: ${note ?? 'done'} (${seconds(since)})`);
	} catch (error) {
		console.log(`  ${label}: FAILED (${seconds(since)})`);
		throw error;
	}
}
