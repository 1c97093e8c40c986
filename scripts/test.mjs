/**
 * Installs what the suites of one size need, then runs them in order. Requires only Node 20 or later. `npm test -- servers
 * e2e` runs only the given suites, of any size.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { seconds } from './setup/exec.mjs';
import { setUp } from './setup/index.mjs';
import { runWithNode24 } from './setup/node-modules.mjs';
import { needsOf, selectSuites, sizes } from './suites.mjs';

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

async function runSuite({ name, args, needs }, dir, beside = false) {
	const since = performance.now();
	const file = join(dir, `${name}.jsonl`);
	writeFileSync(file, '');
	// The output of a parallel suite is printed when it has finished.
	const output = beside ? join(dir, `${name}.txt`) : undefined;
	if (!beside) console.log(`\n=== ${name}`);
	const env = { QUORUM_TEST_COUNTS: file, QUORUM_TEST_ETCD: needs?.etcd.join(',') ?? '' };
	const code = await runWithNode24('node', args, { env, output });
	const counts = readCounts(file);
	const ran = counts.passed + counts.failed > 0;
	// Where Mocha has retried the failed tests, only a failed setup or a crash is retried with its whole suite.
	const canRetry =
		needs !== undefined && code !== 0 && (!args.includes('--retries') || counts.failed === counts.failedHooks);
	const silent = name !== 'build' && !ran;
	const problem = silent ? `exit code ${code}, no test ran` : code !== 0 ? `exit code ${code}` : undefined;
	// An error without a failing test, such as a type error or a crash, counts as one failure.
	if (problem !== undefined && counts.failed === 0) counts.failed = 1;
	const note = problem === undefined ? 'ok' : `FAILED, ${problem}`;
	const line = `${name}: ${note} in ${seconds(since)}${ran ? ` (${plain(counts)})` : ''}`;
	if (!beside) console.log(`=== ${line}`);
	return { name, counts, failed: problem !== undefined, canRetry, line, output };
}

const since = performance.now();
let selected;
try {
	const { values, positionals } = parseArgs({
		options: { size: { type: 'string', default: 'quick' } },
		allowPositionals: true,
	});
	selected = selectSuites(values.size, positionals);
	await setUp(needsOf(selected));
} catch (error) {
	console.error(`\n${error.message}\nNo test ran.`);
	process.exit(1);
}

const dir = mkdtempSync(join(tmpdir(), 'quorum-counts-'));
process.on('exit', () => rmSync(dir, { recursive: true, force: true }));
const results = [];
for (let at = 0; at < selected.length;) {
	const next = selected.findIndex(({ beside }, index) => index > at && beside !== selected[at].name);
	const together = selected.slice(at, next < 0 ? selected.length : next);
	const first = runSuite(together[0], dir);
	const others = [];
	for (const suite of together.slice(1)) others.push(await runSuite(suite, dir, true));
	const ran = [await first, ...others];
	for (const { name, output, line } of others) console.log(`\n=== ${name}\n${readFileSync(output, 'utf8')}=== ${line}`);
	for (const [index, { name, canRetry, counts }] of ran.entries()) {
		if (canRetry) {
			ran[index] = await runSuite(together[index], dir);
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
for (const { name } of selected.slice(results.length)) console.log(`${name}: not run`);
console.log(`Total: ${seconds(since)}`);
const retried = results.flatMap(({ counts }) => counts.retried);
if (retried.length > 0) console.log(`Retried:\n${retried.map(title => `  ${title}`).join('\n')}`);
const nothingRan = total.passed + total.failed === 0;
if (nothingRan) console.log('No test ran.');
for (const [size, { command, content }] of Object.entries(sizes)) {
	if (!selected.some(suite => suite.size === size)) console.log(`\`${command}\` adds ${content}.`);
}
console.log(plain(total));
process.exitCode = nothingRan || results.some(({ failed }) => failed) ? 1 : 0;
