import mocha, { type MochaOptions, type Runnable, type Runner } from 'mocha';
import { addCounts, type Counts } from './counts.ts';

/** Wraps a reporter of mocha (`--reporter-option style=dot`, else spec) and adds its counts to those of the whole run. */
export default class CountingReporter {
	constructor(runner: Runner, options: MochaOptions) {
		const style = options.reporterOptions?.style === 'dot' ? mocha.reporters.Dot : mocha.reporters.Spec;
		new style(runner, options);
		const files = new Map<string | undefined, Counts>();
		const countsOf = ({ file }: Runnable): Counts => {
			const counts = files.get(file) ?? { file, passed: 0, skipped: 0, failures: [], retried: [] };
			files.set(file, counts);
			return counts;
		};
		runner.on('pass', test => countsOf(test).passed++);
		runner.on('pending', test => countsOf(test).skipped++);
		runner.on('retry', (test, error) => {
			countsOf(test).retried.push({ title: test.fullTitle(), error: String(error) });
			console.log(`    retry: ${test.fullTitle()}\n${String(error)}`);
		});
		runner.on('fail', (failed, error) => {
			const { failures, retried } = countsOf(failed);
			const title = failed.fullTitle();
			failures.push({ title, error: String(error), wasRetried: retried.some(each => each.title === title) });
		});
		runner.once('end', () => {
			files.forEach(addCounts);
			// Ends the process if an open handle keeps it alive; the timer itself does not.
			setTimeout(() => {
				console.log(`Still open after all tests: ${[...new Set(process.getActiveResourcesInfo())].join(', ')}`);
				process.exit();
			}, 30_000).unref();
		});
	}
}
