import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';

/** Checks before a commit: unit tests, types, lint, format and generated files. The argument `unit` or `static` selects a part. */
type Step = readonly [name: string, script: string, ...args: string[]];

const bin = (name: string) => join('node_modules', ...name.split('/'));
const reporter = ['--reporter', join('test', 'support', 'reporter.ts'), '--reporter-option', 'style=dot'];
const mocha = [bin('mocha/bin/mocha.js'), ...reporter, '--grep', '@release$', '--invert'] as const;

/** Each group of folders has a process. The shorter ones come last, so that no core is left to finish alone. */
const groups = [['config'], ['app', 'saved'], ['contract', 'base'], ['host', 'kubernetes'], ['engine', 'operations']];
const ignored = groups.flat().flatMap(folder => ['--ignore', `test/unit/${folder}/**`]);
const unitSteps: readonly Step[] = [
	['other unit tests', ...mocha, ...ignored],
	...groups.map((folders): Step => [
		`unit tests of ${folders.join(' and ')}`,
		...mocha,
		...folders.map(folder => `test/unit/${folder}/**/*.test.ts`),
	]),
];
const staticSteps: readonly Step[] = [
	['lint', bin('eslint/bin/eslint.js'), '.', '--cache', '--cache-location', 'node_modules/.cache/eslint'],
	['format', bin('prettier/bin/prettier.cjs'), '--check', '.', '--cache', '--log-level', 'warn'],
	['types', bin('typescript/bin/tsc'), '-p', '.'],
	['import cycles', bin('dependency-cruiser/bin/dependency-cruiser.mjs'), 'src'],
	['generated files', join('scripts', 'generate.ts'), '--check'],
	['types of webviews', bin('typescript/bin/tsc'), '-p', join('src', 'webview')],
];

async function runSteps(some: Iterable<Step>): Promise<void> {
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

const [, , part] = process.argv;
// `npm test` runs the static steps beside the tests on real servers, which need the other cores.
const lanes = part === 'static' ? 1 : Math.min(availableParallelism(), 4);
const queue = [...(part === 'static' ? [] : unitSteps), ...(part === 'unit' ? [] : staticSteps)].values();
await Promise.all(Array.from({ length: lanes }, () => runSteps(queue)));

function run(script: string, args: readonly string[]): Promise<number> {
	return new Promise((resolve, reject) => {
		const child = spawn(process.execPath, [script, ...args], { stdio: 'inherit' });
		child.on('error', reject);
		child.on('close', code => resolve(code ?? 1));
	});
}
