import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listJobs } from '../../../scripts/jobs.mjs';
import { runJobs, summarize } from '../../../scripts/run-suite.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('A run of test files @ci', () => {
	let dir: string;
	beforeEach(() => (dir = makeTempDir('suite')));
	afterEach(() => removeTempDir(dir));

	/** Each file has one test for each body, in which `attempt` counts the runs of that test. */
	async function run(files: Record<string, Record<string, string>>, settings = {}, isListed = true, times = {}) {
		const log = join(dir, 'log');
		writeFileSync(log, '');
		const paths = Object.entries(files).map(([name, bodies]) => {
			const tests = Object.entries(bodies).map(
				([title, body]) => `it('${title}', async () => {
					fs.appendFileSync(log, '${title}\\n');
					const attempt = started().filter(each => each === '${title}').length;
					${body}
				});`,
			);
			const text = `import fs from 'node:fs';
				const log = ${JSON.stringify(log)};
				const started = () => fs.readFileSync(log, 'utf8').split('\\n');
				describe('${name}', () => { ${tests.join('\n')} });`;
			writeFileSync(join(dir, `${name}.test.ts`), text);
			return join(dir, `${name}.test.ts`);
		});
		const suite = { name: 'sample', files: paths, needs: { etcd: [] }, ...settings };
		const retried = isListed ? paths : [];
		const results = await runJobs(listJobs([suite], { times }), { dir, lanes: 2, retried, print: () => undefined });
		const { total, failed, lines } = summarize([suite], results);
		return {
			outcome: {
				failed,
				failsRelease: summarize([suite], results, { strict: true }).failed,
				passed: total.passed,
				failures: total.failures.map(({ error }) => error),
			},
			results,
			text: lines.join('\n'),
			started: readFileSync(log, 'utf8').trimEnd().split('\n'),
		};
	}

	const flaky = 'if (attempt === 1) throw new Error("once")';

	it('repeats only a file that failed, lists the retry, and fails a release for it', async () => {
		const { outcome, text, started } = await run({ one: { first: '', flaky }, two: { sound: '' } }, { atOnce: 1 });
		assert.deepEqual(outcome, { failed: false, failsRelease: true, passed: 3, failures: [] });
		assert.match(text, /^Retried: one flaky\n +Error: once$/m);
		assert.deepEqual(started, ['first', 'flaky', 'sound', 'first', 'flaky']);
	});

	it('repeats only the failed test if tests are independent', async () => {
		const { outcome, started } = await run({ one: { first: '', 'flaky (1+1)': flaky } }, { independent: true });
		assert.deepEqual(outcome, { failed: false, failsRelease: true, passed: 2, failures: [] });
		assert.deepEqual(started, ['first', 'flaky (1+1)', 'flaky (1+1)']);
	});

	it('repeats no file that is not listed', async () => {
		const { outcome, started } = await run({ one: { flaky } }, {}, false);
		assert.deepEqual([outcome.failed, started], [true, ['flaky']]);
	});

	it('has no third attempt', async () => {
		const { outcome, started } = await run({ one: { broken: 'throw new Error("always")' } });
		assert.deepEqual(outcome, { failed: true, failsRelease: true, passed: 0, failures: ['Error: always'] });
		assert.deepEqual(started, ['broken', 'broken']);
	});

	it('fails if a process exits without a result', async () => {
		const { outcome } = await run({ one: { exits: 'process.exit(0)' } });
		assert.deepEqual(outcome.failures, ['exit code 0, no result']);
	});

	/** The process hangs at its first attempt only. */
	async function runHanging(hasNoTests: boolean) {
		const mark = JSON.stringify(join(dir, 'mark'));
		const script = `if (!fs.existsSync(${mark})) { fs.writeFileSync(${mark}, ''); for (;;); }`;
		const suite = { name: 'sample', size: 'ci', args: ['-e', script], hasNoTests };
		const [job] = listJobs([suite]);
		assert.equal(job.limit, 900);
		const results = await runJobs([{ ...job, limit: 3 }], { dir, lanes: 1, retried: [], print: () => undefined });
		return summarize([suite], results);
	}

	it('ends a tool that hangs, repeats it, and lists that', async () => {
		const { failed, lines } = await runHanging(true);
		assert.equal(failed, false);
		assert.match(lines.join('\n'), /^Retried: sample\n +no end within 3 s$/m);
	});

	it('fails if tests hang', async () => {
		const { total } = await runHanging(false);
		assert.deepEqual(total.failures, [{ title: 'sample', error: 'no end within 3 s' }]);
	});

	it('fails if a suite has no test left', async () => {
		const { outcome } = await run({ one: { 'slow @release': '' } });
		assert.deepEqual(outcome.failures, ['no test ran']);
	});

	it('starts the file with the longest recorded time first', async () => {
		const times = { sample: { [join(dir, 'one.test.ts')]: 1, [join(dir, 'two.test.ts')]: 9 } };
		const { started } = await run({ one: { short: '' }, two: { long: '' } }, { atOnce: 1 }, false, times);
		assert.deepEqual(started, ['long', 'short']);
	});

	it('runs a spread suite in one process for each core, and times each of its files', async () => {
		const { outcome, results } = await run({ one: { a: '' }, two: { b: '' }, three: { c: '' } }, { spread: true });
		const timed = results.flatMap(({ fileSeconds }) => Object.keys(fileSeconds).map(file => basename(file)));
		assert.deepEqual([outcome.passed, results.length], [3, 2]);
		assert.deepEqual(timed.sort(), ['one.test.ts', 'three.test.ts', 'two.test.ts']);
	});

	it('runs files beside each other', async () => {
		const waitFor = (title: string) =>
			`while (!started().includes('${title}')) await new Promise(resolve => setTimeout(resolve, 20));`;
		const { outcome } = await run({ one: { left: waitFor('right') }, two: { right: waitFor('left') } });
		assert.deepEqual(outcome, { failed: false, failsRelease: false, passed: 2, failures: [] });
	});
});
