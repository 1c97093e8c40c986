import { spawn } from 'node:child_process';
import { join } from 'node:path';

/** Fast checks before a commit: types, lint, format, generated files, and unit tests. */
const bin = (name: string) => join('node_modules', ...name.split('/'));
const steps: readonly (readonly [name: string, script: string, ...args: string[]])[] = [
	['types', bin('typescript/bin/tsc'), '-p', '.'],
	['types of webviews', bin('typescript/bin/tsc'), '-p', join('src', 'webview')],
	['lint', bin('eslint/bin/eslint.js'), '.', '--cache', '--cache-location', 'node_modules/.cache/eslint'],
	['format', bin('prettier/bin/prettier.cjs'), '--check', '.', '--cache', '--log-level', 'warn'],
	['generated files', join('scripts', 'generate.ts'), '--check'],
	[
		'unit tests',
		bin('mocha/bin/mocha.js'),
		'--reporter',
		join('test', 'support', 'reporter.ts'),
		'--reporter-option',
		'style=dot',
	],
];

async function runSteps(some: typeof steps): Promise<void> {
	for (const [name, script, ...args] of some) {
		const since = performance.now();
		const code = await run(script, args);
		const seconds = ((performance.now() - since) / 1000).toFixed(1);
		console.log(`${name}: ${code === 0 ? 'ok' : `FAILED (exit ${code})`} in ${seconds} s`);
		if (code !== 0) {
			process.exitCode = 1;
		}
	}
}

// The unit tests take as long as all other steps together.
await Promise.all([runSteps(steps.slice(0, -1)), runSteps(steps.slice(-1))]);

function run(script: string, args: readonly string[]): Promise<number> {
	return new Promise((resolve, reject) => {
		const child = spawn(process.execPath, [script, ...args], { stdio: 'inherit' });
		child.on('error', reject);
		child.on('close', code => resolve(code ?? 1));
	});
}
