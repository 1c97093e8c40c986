/**
 * Installs what the suites of one size need, then runs them. `npm test -- servers e2e` runs
 * only the given suites, of any size. `--record-times` renews their entries in `test/times.json`.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { listJobs } from './jobs.mjs';
import { plain, runJobs, summarize } from './run-suite.mjs';
import { seconds } from './setup/exec.mjs';
import { setUp } from './setup/index.mjs';
import { root } from './setup/paths.mjs';
import { needsOf, selectSuites, sizes } from './suites.mjs';
import { readTimes, withMeasured, writeTimes } from './test-times.mjs';

const since = performance.now();
let selected;
let size;
let recordsTimes;
try {
	const { values, positionals } = parseArgs({
		options: { size: { type: 'string', default: 'quick' }, 'record-times': { type: 'boolean' } },
		allowPositionals: true,
	});
	size = values.size;
	recordsTimes = values['record-times'];
	if (recordsTimes && size === 'release')
		throw new Error('The recorded times are those without the tests of a release.');
	selected = selectSuites(size, positionals);
	await setUp(needsOf(selected));
} catch (error) {
	console.error(`\n${error.message}\nNo test ran.`);
	process.exit(1);
}

const dir = mkdtempSync(join(tmpdir(), 'quorum-counts-'));
process.on('exit', () => rmSync(dir, { recursive: true, force: true }));
// Tests on real servers wait for a part of their time. With two for each slow core, healthy servers miss their time limits.
const lanes = Math.min(availableParallelism() + 1, 6);
const retried = Object.keys(JSON.parse(readFileSync(join(root, 'test', 'retries.json'), 'utf8')));
const times = readTimes();
const jobs = listJobs(selected, { times, cores: Math.min(availableParallelism(), 4) });
const results = await runJobs(jobs, { dir, lanes, retried, print: console.log });

// Before a release, files run more tests than their recorded times include.
const { lines, total, failed } = summarize(selected, results, size === 'release' ? { strict: true } : { times });
if (recordsTimes) writeTimes(withMeasured(times, results));
console.log(`\n${lines.join('\n')}\nTotal: ${seconds(since)}`);
for (const [name, { command, content }] of Object.entries(sizes)) {
	if (name !== size && !selected.some(suite => suite.size === name)) console.log(`\`${command}\` adds ${content}.`);
}
console.log(plain(total));
process.exitCode = failed ? 1 : 0;
