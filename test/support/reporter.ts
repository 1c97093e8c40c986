import { relative } from 'node:path';
import mocha, { type MochaOptions, type Runner } from 'mocha';
import { addCounts, type Counts } from './counts.ts';

/** Fills the returned table while the tests run. The time to load a file is not in it. */
function timeFiles(runner: Runner): Record<string, number> {
	const seconds: Record<string, number> = {};
	let since = 0;
	runner.on('suite', suite => {
		if (suite.parent?.root) since = performance.now();
	});
	runner.on('suite end', ({ parent, file }) => {
		if (!parent?.root || file === undefined) return;
		const name = relative('.', file).replaceAll('\\', '/');
		seconds[name] = (seconds[name] ?? 0) + (performance.now() - since) / 1000;
	});
	return seconds;
}

/** Wraps a reporter of mocha (`--reporter-option style=dot`, else spec) and adds its counts to those of the whole run. */
export default class CountingReporter {
	constructor(runner: Runner, options: MochaOptions) {
		const style = options.reporterOptions?.style === 'dot' ? mocha.reporters.Dot : mocha.reporters.Spec;
		new style(runner, options);
		const counts: Counts = { passed: 0, skipped: 0, failures: [], retried: [], fileSeconds: timeFiles(runner) };
		runner.on('pass', () => counts.passed++);
		runner.on('pending', () => counts.skipped++);
		runner.on('retry', (test, error) => counts.retried.push({ title: test.fullTitle(), error: String(error) }));
		runner.on('fail', (failed, error) => {
			counts.failures.push({ title: failed.fullTitle(), error: String(error), isTest: failed.type === 'test' });
		});
		runner.once('end', () => {
			addCounts(counts);
			// Ends the process if an open handle keeps it alive; the timer itself does not.
			setTimeout(() => {
				console.log(`Still open after all tests: ${[...new Set(process.getActiveResourcesInfo())].join(', ')}`);
				process.exit();
			}, 30_000).unref();
		});
	}
}
