/**
 * `npm test`: installs everything that the suites need, then runs them in order. Requires only Node 20 or later. `npm test
 * -- servers e2e` runs only the given suites.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterProblem } from './setup/cluster.mjs';
import { seconds } from './setup/exec.mjs';
import { setUp } from './setup/index.mjs';
import { runWithNode24 } from './setup/node-modules.mjs';
import { root } from './setup/paths.mjs';

const mochaBin = join(root, 'node_modules', 'mocha', 'bin', 'mocha.js');

/** Tests with real servers or windows are retried once; `npm test` lists them at the end. */
function mochaWithRetry(...specs) {
	const [program, args] = mocha(...specs);
	return [program, [...args, '--retries', '1']];
}

function mocha(...specs) {
	const reporter = join('test', 'support', 'reporter.ts');
	const flags = ['--no-config', '--extension', 'ts', '--forbid-only', '--timeout', '60000', '--reporter', reporter];
	return ['node', [mochaBin, ...flags, ...specs]];
}

const faultMatrix = 'test/servers/fault-matrix/**/*.test.ts';

/** These tests need or use all cores, so nothing runs in parallel with them. */
const busy = ['--grep', 'the machine is busy|1,500 puts'];

/**
 * In order of execution. `counts`: must run tests; `window`: needs VS Code and a browser; `servers`: needs the real servers;
 * `cluster`: needs a kubeadm cluster and changes it, so only the whole suite is retried, with a new one; `beside`: runs in
 * parallel with that suite, which mostly waits. Suites beside the same one run in order.
 */
const allSuites = {
	check: { command: ['node', ['--run', 'check']] },
	build: { command: ['node', ['--run', 'build']] },
	busy: { command: mochaWithRetry(...busy, faultMatrix), counts: true, servers: true },
	servers: {
		command: mochaWithRetry('--ignore', faultMatrix, 'test/servers/**/*.test.ts'),
		counts: true,
		servers: true,
	},
	faults: { command: mochaWithRetry(...busy, '--invert', faultMatrix), counts: true, servers: true, beside: 'servers' },
	e2e: { command: mochaWithRetry('test/e2e/**/*.test.ts'), counts: true, window: true, beside: 'servers' },
	extension: { command: ['node', [join('test', 'harness', 'run-extension.ts')]], counts: true, window: true },
	fuzz: { command: mocha('test/fuzz/**/*.test.ts'), counts: true, beside: 'extension' },
	// Builds again, so nothing runs in parallel with it.
	package: { command: mochaWithRetry('test/package/**/*.test.ts'), counts: true, window: true },
	cluster: { command: mocha('test/cluster/**/*.test.ts'), counts: true, cluster: true },
};

const present = Object.keys(allSuites);

const requested = process.argv.slice(2);
const unknown = requested.filter(name => !present.includes(name));
if (unknown.length > 0) throw new Error(`No suite ${unknown.join(', ')}; there are ${present.join(', ')}.`);
// The other suites test what was built.
if (requested.some(name => name !== 'check')) requested.push('build');
const wanted = present.filter(name => requested.length === 0 || requested.includes(name));
const problem = wanted.includes('cluster') ? await clusterProblem() : undefined;
const names = wanted.filter(name => !allSuites[name].cluster || problem === undefined);

function readCounts(file) {
	const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
	const sum = key => lines.reduce((total, line) => total + JSON.parse(line)[key], 0);
	return {
		passed: sum('passed'),
		failed: sum('failed'),
		skipped: sum('skipped'),
		failedHooks: lines.reduce((total, line) => total + (JSON.parse(line).failedHooks ?? 0), 0),
		retried: lines.flatMap(line => JSON.parse(line).retried ?? []),
	};
}

const plain = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed, ${skipped} skipped`;

async function runSuite(name, dir, beside = false) {
	const { command, counts: counted } = allSuites[name];
	const since = performance.now();
	const file = join(dir, `${name}.jsonl`);
	writeFileSync(file, '');
	// The output of a parallel suite is printed when it has finished.
	const output = beside ? join(dir, `${name}.txt`) : undefined;
	if (!beside) console.log(`\n=== ${name}`);
	const code = await runWithNode24(...command, { env: { QUORUM_TEST_COUNTS: file }, output });
	const counts = readCounts(file);
	const ran = counts.passed + counts.failed > 0;
	// Where Mocha has retried the failed tests, only a failed setup or a crash is retried with its whole suite.
	const canRetry = !command[1].includes('--retries') || counts.failed === counts.failedHooks;
	const silent = counted && !ran;
	const problem = silent ? `exit code ${code}, no test ran` : code !== 0 ? `exit code ${code}` : undefined;
	// An error without a failing test, such as a type error or a crash, counts as one failure.
	if (problem !== undefined && counts.failed === 0) counts.failed = 1;
	const note = problem === undefined ? 'ok' : `FAILED, ${problem}`;
	const line = `${name}: ${note} in ${seconds(since)}${ran ? ` (${plain(counts)})` : ''}`;
	if (!beside) console.log(`=== ${line}`);
	return { name, counts, failed: problem !== undefined, canRetry, line, output };
}

const since = performance.now();
const window = names.some(name => allSuites[name].window);
const servers = names.some(name => allSuites[name].servers);
const cluster = names.some(name => allSuites[name].cluster);
await setUp({
	vscode: window,
	chromium: window,
	strace: servers,
	diskTools: servers,
	sshd: servers || window,
	cluster,
	...(servers || window ? {} : { etcd: [], kubernetes: [] }),
});

const dir = mkdtempSync(join(tmpdir(), 'quorum-counts-'));
process.on('exit', () => rmSync(dir, { recursive: true, force: true }));
const results = [];
for (let at = 0; at < names.length;) {
	const next = names.findIndex((name, index) => index > at && allSuites[name].beside !== names[at]);
	const together = names.slice(at, next < 0 ? names.length : next);
	const first = runSuite(together[0], dir);
	const others = [];
	for (const name of together.slice(1)) others.push(await runSuite(name, dir, true));
	const ran = [await first, ...others];
	for (const { name, output, line } of others) console.log(`\n=== ${name}\n${readFileSync(output, 'utf8')}=== ${line}`);
	for (const [index, { name, failed, canRetry, counts }] of ran.entries()) {
		const { servers, window, cluster } = allSuites[name];
		if (failed && canRetry && (cluster || servers || window)) {
			ran[index] = await runSuite(name, dir);
			ran[index].counts.retried.unshift(...counts.retried, `the whole suite "${name}"`);
		}
	}
	results.push(...ran);
	// Without a new build, later suites would test an old one.
	if (results.at(-1).name === 'build' && results.at(-1).failed) break;
	at += together.length;
}

const sum = key => results.reduce((total, { counts }) => total + counts[key], 0);
const total = { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
console.log(`\n${results.map(({ line }) => line).join('\n')}`);
for (const name of names.slice(results.length)) console.log(`${name}: not run`);
if (problem !== undefined) console.log(`cluster: not run, ${problem}`);
console.log(`Total: ${seconds(since)}`);
const retried = results.flatMap(({ counts }) => counts.retried);
if (retried.length > 0) console.log(`Retried:\n${retried.map(title => `  ${title}`).join('\n')}`);
const nothingRan = total.passed + total.failed === 0;
if (nothingRan) console.log('No test ran.');
console.log(plain(total));
process.exitCode = nothingRan || results.some(({ failed }) => failed) ? 1 : 0;
