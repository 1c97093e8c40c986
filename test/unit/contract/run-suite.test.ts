import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { retrySuite, runSuite, sumOf } from '../../../scripts/run-suite.mjs';
import { root } from '../../../scripts/setup/paths.mjs';
import { suites } from '../../../scripts/suites.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The second attempt of a suite', () => {
	let dir: string;
	beforeEach(() => (dir = makeTempDir('suite')));
	afterEach(() => removeTempDir(dir));

	/** Runs one file for each body, in which `attempt` counts the runs of that test. */
	async function run(bodies: Record<string, string>, ...flags: string[]) {
		const files = Object.entries(bodies).map(([name, body]) => {
			const runs = JSON.stringify(join(dir, name));
			const text = `const fs = require('node:fs');
				describe('${name}', () => it('works', () => {
					fs.appendFileSync(${runs}, 'x');
					const attempt = fs.readFileSync(${runs}).length;
					${body}
				}));`;
			writeFileSync(join(dir, `${name}.cjs`), text);
			return relative(root, join(dir, `${name}.cjs`));
		});
		const suite = { name: 'sample', args: [...suites.fuzz.args.slice(0, -1), ...flags, ...files], needs: { etcd: [] } };
		const { failed, counts } = await retrySuite(suite, dir, await runSuite(suite, dir, { beside: true }), {
			beside: true,
		});
		const { passed, failures, retried } = sumOf(counts);
		const runs = Object.keys(bodies).map(name => readFileSync(join(dir, name)).length);
		const first = retried.map(({ title, error }) => `${title}: ${error}`);
		return { failed, passed, failures: failures.map(({ error }) => error), retried: first, runs };
	}

	it('runs only the files that failed', async () => {
		assert.deepEqual(await run({ sound: '', flaky: 'if (attempt === 1) throw new Error("once")' }), {
			failed: false,
			passed: 2,
			failures: [],
			retried: ['flaky works: Error: once'],
			runs: [1, 2],
		});
	});

	for (const flags of [[], ['--retries', '1']]) {
		it(`is the last one ${flags.join(' ')}`, async () => {
			assert.deepEqual(await run({ sound: '', broken: 'throw new Error("always")' }, ...flags), {
				failed: true,
				passed: 1,
				failures: ['Error: always'],
				retried: ['broken works: Error: always'],
				runs: [1, 2],
			});
		});
	}

	it('runs the files that a crash left out', async () => {
		assert.deepEqual(await run({ crashes: 'if (attempt === 1) process.exit(1)', later: '' }), {
			failed: false,
			passed: 2,
			failures: [],
			retried: ['the suite "sample": exit code 1, no test ran'],
			runs: [2, 1],
		});
	});
});
