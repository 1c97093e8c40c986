/** Runs one suite of tests, and gives what failed on real servers a second attempt. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { seconds } from './setup/exec.mjs';
import { runWithNode24 } from './setup/node-modules.mjs';
import { root } from './setup/paths.mjs';

/** Adds up the `Counts` of `test/support/counts.ts`. */
export function sumOf(counts) {
	const sum = key => counts.reduce((total, each) => total + each[key], 0);
	const all = key => counts.flatMap(each => each[key]);
	return { passed: sum('passed'), skipped: sum('skipped'), failures: all('failures'), retried: all('retried') };
}

export const plain = ({ passed, failures, skipped }) =>
	`${passed} passed, ${failures.length} failed, ${skipped} skipped`;

/** `beside`: saves the output instead of printing it. `earlier`: counts of a first attempt that still apply. */
export async function runSuite({ name, args, needs }, dir, { beside = false, earlier = [] } = {}) {
	const since = performance.now();
	const file = join(dir, `${name}.jsonl`);
	writeFileSync(file, '');
	const output = beside ? join(dir, `${name}.txt`) : undefined;
	if (!beside) console.log(`\n=== ${name}`);
	const env = { QUORUM_TEST_COUNTS: file, QUORUM_TEST_ETCD: needs?.etcd?.join(',') ?? '' };
	const code = await runWithNode24('node', args, { env, output });
	const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
	const own = lines.map(line => JSON.parse(line));
	const { passed, failures } = sumOf(own);
	const ran = passed + failures.length > 0;
	const silent = name !== 'build' && !ran;
	const problem = silent ? `exit code ${code}, no test ran` : code !== 0 ? `exit code ${code}` : undefined;
	const counts = [...earlier, ...own];
	// An error without a failing test, such as a type error or a crash, counts as one failure.
	if (problem !== undefined && failures.length === 0) {
		counts.push({ ...sumOf([]), failures: [{ title: `the suite "${name}"`, error: problem }] });
	}
	const note = problem === undefined ? 'ok' : `FAILED, ${problem}`;
	const line = `${name}: ${note} in ${seconds(since)}${ran ? ` (${plain(sumOf(counts))})` : ''}`;
	if (!beside) console.log(`=== ${line}`);
	return { name, counts, failed: problem !== undefined, line, output };
}

/**
 * Runs the files that failed or never started again, in a new process: their tests share servers, which a failure leaves in an
 * unknown state. No test gets a third attempt. Returns the final result.
 */
export async function retrySuite(suite, dir, first, options = {}) {
	const { failures, retried } = sumOf(first.counts);
	if (!first.failed || suite.needs === undefined || failures.some(({ wasRetried }) => wasRetried)) return first;
	const hasFiles = first.counts.every(({ file }) => file !== undefined);
	const passed = hasFiles ? first.counts.filter(each => each.failures.length === 0) : [];
	const args = [...suite.args, ...passed.flatMap(({ file }) => ['--ignore', relative(root, file)])];
	const earlier = [{ ...sumOf(passed), retried: [...retried, ...failures] }];
	const second = await runSuite({ ...suite, args }, dir, { ...options, earlier });
	return { ...second, line: `${first.line}\n  again, ${second.line}` };
}
