/** Runs the jobs of `jobs.mjs`, several at a time, and gives those of `test/retries.json` a second attempt. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNode } from './setup/node-modules.mjs';
import { describeTimes } from './test-times.mjs';

/** Adds up the `Counts` of `test/support/counts.ts`. */
export function sumOf(counts) {
	const sum = key => counts.reduce((total, each) => total + each[key], 0);
	const all = key => counts.flatMap(each => each[key]);
	return { passed: sum('passed'), skipped: sum('skipped'), failures: all('failures'), retried: all('retried') };
}

export const plain = ({ passed, failures, skipped }) =>
	`${passed} passed, ${failures.length} failed, ${skipped} skipped`;

export function describeResult(name, result) {
	const counts = result.passed + result.failures.length > 0 ? ` (${plain(result)})` : '';
	return `${name}: ${result.failures.length > 0 ? 'FAILED' : 'ok'} in ${result.seconds.toFixed(1)} s${counts}`;
}

/** A job that runs beside others prints its output in one piece, when it ends. */
async function runJob(job, { dir, print }) {
	const since = performance.now();
	const own = mkdtempSync(join(dir, 'job-'));
	const countsFile = join(own, 'counts.jsonl');
	writeFileSync(countsFile, '');
	const output = job.suite.alone ? undefined : join(own, 'output.txt');
	if (output === undefined) print(`\n=== ${job.name}`);
	const env = { QUORUM_TEST_COUNTS: countsFile, QUORUM_TEST_ETCD: job.suite.needs?.etcd?.join(',') ?? '' };
	const grep = job.grep === undefined ? [] : ['--grep', job.grep];
	const signal = job.limit === undefined ? undefined : AbortSignal.timeout(job.limit * 1000);
	const code = await runNode([...job.args, ...grep], { env, output, signal });
	const hasHung = signal?.aborted === true;
	const lines = readFileSync(countsFile, 'utf8').split('\n').filter(Boolean);
	const counts = lines.map(line => JSON.parse(line));
	const fileSeconds = Object.assign({}, ...counts.map(each => each.fileSeconds));
	const result = { ...sumOf(counts), job, hasHung, fileSeconds, seconds: (performance.now() - since) / 1000 };
	// An error without a failing test, such as a type error or a crash, counts as one failure. So does an early `exit(0)`.
	const hasReported = lines.length > 0 || job.suite.hasNoTests;
	if (hasHung) {
		result.failures.push({ title: job.name, error: `no end within ${job.limit} s` });
	} else if (result.failures.length === 0 && (code !== 0 || !hasReported)) {
		result.failures.push({ title: job.name, error: `exit code ${code}${hasReported ? '' : ', no result'}` });
	}
	if (output !== undefined) print(`\n=== ${job.name}\n${readFileSync(output, 'utf8').trimEnd()}`);
	print(`=== ${describeResult(job.name, result)}`);
	return result;
}

/**
 * Starts a job as soon as a lane is free and fewer than `atOnce` of its suite are running. The longest start first, so that no lane is
 * left to finish alone. One without a recorded time can be long.
 */
async function runInLanes(jobs, options) {
	const lengthOf = job => job.expected ?? Number.MAX_VALUE;
	const waiting = jobs.toSorted((a, b) => lengthOf(b) - lengthOf(a));
	const running = new Map();
	const results = new Map();
	const hasRoom = ({ suite }) =>
		running.size < options.lanes &&
		[...running.keys()].filter(job => job.suite === suite).length < (suite.atOnce ?? options.lanes);
	while (waiting.length > 0 || running.size > 0) {
		const next = waiting.findIndex(hasRoom);
		if (next < 0) {
			const result = await Promise.race(running.values());
			running.delete(result.job);
			results.set(result.job, result);
		} else {
			const [job] = waiting.splice(next, 1);
			running.set(job, runJob(job, options));
		}
	}
	return jobs.map(job => results.get(job));
}

/**
 * Runs a failed job again if `options.retried` names it, or if a tool hung, such as the linter. It gets a new process: its tests
 * share servers, which a failure leaves in an unknown state. If they are `independent`, only the failed ones run. There is no third attempt.
 */
async function retry(first, options) {
	const { job, failures } = first;
	const isRetried = options.retried.includes(job.name) || (first.hasHung && job.suite.hasNoTests);
	if (failures.length === 0 || !isRetried) return first;
	const onlyFailed = job.suite.independent && failures.every(({ isTest }) => isTest);
	const titles = failures.map(({ title }) => title.replace(/\W/g, '\\$&'));
	const second = await runJob({ ...job, grep: onlyFailed ? `^(?:${titles.join('|')})$` : job.grep }, options);
	const kept = onlyFailed ? first : { passed: 0, skipped: 0 };
	return {
		...second,
		passed: kept.passed + second.passed,
		skipped: kept.skipped + second.skipped,
		retried: failures,
		seconds: first.seconds + second.seconds,
	};
}

/** Consecutive jobs that may run beside each other. */
function groupJobs(jobs) {
	const groups = [];
	for (const [index, job] of jobs.entries()) {
		if (index === 0 || job.suite.alone || jobs[index - 1].suite.alone) groups.push([]);
		groups.at(-1).push(job);
	}
	return groups;
}

/** Returns the final result of each job that ran. Second attempts run one at a time, after their group. */
export async function runJobs(jobs, options) {
	const results = [];
	for (const group of groupJobs(jobs)) {
		for (const first of await runInLanes(group, options)) results.push(await retry(first, options));
		// Without a new build, later suites would test an old one.
		if (group[0].name === 'build' && results.at(-1).failures.length > 0) break;
	}
	return results;
}

/** The closing lines repeat what matters, because CI may keep only the end of a log. `strict`: a second attempt fails the run. */
export function summarize(suites, results, { strict = false, times = {} } = {}) {
	const total = sumOf(results);
	const suiteLines = suites.map(({ name, hasNoTests }) => {
		const own = results.filter(({ job }) => job.suite.name === name);
		if (own.length === 0) return `${name}: not run`;
		const sum = { ...sumOf(own), seconds: own.reduce((all, { seconds }) => all + seconds, 0) };
		const isEmpty = !hasNoTests && sum.passed + sum.failures.length === 0;
		if (isEmpty) sum.failures.push({ title: `the suite "${name}"`, error: 'no test ran' });
		if (isEmpty) total.failures.push(...sum.failures);
		return describeResult(name, sum);
	});
	const startOf = error => error.slice(0, 1000).split('\n').slice(0, 8).join('\n').replace(/^/gm, '    ');
	const lines = [
		...suiteLines,
		...describeTimes(results, times),
		...total.retried.map(({ title, error }) => `Retried: ${title}\n${startOf(error)}`),
		...total.failures.map(({ title, error }) => `Failed: ${title}\n${startOf(error)}`),
	];
	const failsByRetry = strict && total.retried.length > 0;
	if (failsByRetry) lines.push('FAILED: before a release, each test must pass at its first attempt.');
	return { lines, total, failed: failsByRetry || total.failures.length > 0 };
}
