import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

export interface Cost {
	readonly seconds: number;
	readonly peakMiB: number;
}

/** An option of Node.js that makes a process print what it has used, for `readUsage`. */
export const reportUsage = `--import=data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))`;

export function readUsage(stderr: string): { readonly cpuSeconds: number; readonly peakMiB: number } {
	const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split('\n').at(-1) ?? '');
	return { cpuSeconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6, peakMiB: usage.maxRSS / 1024 };
}

/** Runs the built command line. Throws if its output lacks the pattern, because it has then not done the work. */
export async function measureCommand(args: readonly string[], expected: RegExp, stateHome: string): Promise<Cost> {
	const started = performance.now();
	const words = [reportUsage, join(import.meta.dirname, '..', 'dist', 'cli.js'), ...args];
	const child = spawn(process.execPath, words, { env: { XDG_STATE_HOME: stateHome }, timeout: 600_000 });
	const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
	if (!expected.test(stdout + stderr)) {
		throw new Error(`quorum ${args.join(' ')} did not print ${String(expected)}: ${stdout}${stderr}`);
	}
	return { seconds: (performance.now() - started) / 1000, peakMiB: readUsage(stderr).peakMiB };
}

/** The costs for an input, and for one of ten times its size. */
export function printGrowth(name: string, [small, large]: readonly Cost[]): void {
	if (!small || !large) {
		throw new Error(`${name} was not measured twice.`);
	}
	const describe = ({ seconds, peakMiB }: Cost): string => `${seconds.toFixed(1)} s, ${peakMiB.toFixed(0)} MiB`;
	const growth = `${(large.seconds / small.seconds).toFixed(1)}× the time, ${(large.peakMiB / small.peakMiB).toFixed(1)}× the memory`;
	console.log(`${name}: ${describe(small)}; tenfold: ${describe(large)}; ${growth}`);
}
