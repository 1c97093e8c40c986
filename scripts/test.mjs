/**
 * Installs what the suites of one size need, then runs them in order. Requires only Node 20 or later. `npm test -- servers
 * e2e` runs only the given suites, of any size.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { plain, retrySuite, runSuite, sumOf } from './run-suite.mjs';
import { seconds } from './setup/exec.mjs';
import { setUp } from './setup/index.mjs';
import { needsOf, selectSuites, sizes } from './suites.mjs';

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
	for (const suite of together.slice(1)) others.push(await runSuite(suite, dir, { beside: true }));
	const ran = [await first, ...others];
	for (const { name, output, line } of others) console.log(`\n=== ${name}\n${readFileSync(output, 'utf8')}=== ${line}`);
	for (const [index, result] of ran.entries()) results.push(await retrySuite(together[index], dir, result));
	// Without a new build, later suites would test an old one.
	if (results.at(-1).name === 'build' && results.at(-1).failed) break;
	at += together.length;
}

const total = sumOf(results.flatMap(({ counts }) => counts));
console.log(`\n${results.map(({ line }) => line).join('\n')}`);
for (const { name } of selected.slice(results.length)) console.log(`${name}: not run`);
console.log(`Total: ${seconds(since)}`);
// Repeated here, because CI may keep only the end of a log.
const startOf = error => error.slice(0, 1000).split('\n').slice(0, 8).join('\n').replace(/^/gm, '    ');
for (const { title, error } of total.retried) console.log(`Retried: ${title}\n${startOf(error)}`);
for (const { title, error } of total.failures) console.log(`Failed: ${title}\n${startOf(error)}`);
const nothingRan = total.passed + total.failures.length === 0;
if (nothingRan) console.log('No test ran.');
for (const [size, { command, content }] of Object.entries(sizes)) {
	if (!selected.some(suite => suite.size === size)) console.log(`\`${command}\` adds ${content}.`);
}
console.log(plain(total));
process.exitCode = nothingRan || results.some(({ failed }) => failed) ? 1 : 0;
