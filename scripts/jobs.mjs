/** Turns the suites of `suites.mjs` into the processes that run them. */
import { globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from './setup/paths.mjs';
import { sharedFiles, tagged } from './suites.mjs';

function mocha(files, style) {
	const reporter = ['--reporter', join('test', 'support', 'reporter.ts'), '--reporter-option', `style=${style}`];
	return [
		join(root, 'node_modules', 'mocha', 'bin', 'mocha.js'),
		...['--no-config', '--extension', 'ts', '--forbid-only', '--timeout', '60000', ...reporter],
		...['compile-cache.ts', 'fail-on-bugs.ts', 'own-state.ts'].flatMap(name => ['--require', `./test/support/${name}`]),
		...files,
	];
}

/** A folder stands for the test files in it, and with `/**` also for those below it. */
function listFiles(path) {
	if (path.endsWith('.test.ts')) return [path];
	const files = globSync(`${path}/*.test.ts`, { cwd: root });
	if (files.length === 0) throw new Error(`${path} has no test files.`);
	return files.map(file => file.replaceAll('\\', '/')).sort();
}

/** The pattern for the titles that a suite runs of a file. The labs run tests with any tag. */
function titlePattern({ size, only, without, isRelease }, file) {
	const hasRunInCi = size === 'integration' && sharedFiles.includes(file);
	const required = [only, hasRunInCi && tagged].filter(Boolean);
	const excluded = [without, !isRelease && size !== 'lab' && '@release'].filter(Boolean);
	return `^${required.map(each => `(?=.*(?:${each}))`).join('')}${excluded.map(each => `(?!.*(?:${each}))`).join('')}`;
}

const textOf = file => readFileSync(resolve(root, file), 'utf8');

/** Whether all tests of a file are in blocks with this tag. Loading it only to find no test takes a second or two. */
function hasOnlyTagged(file, tag) {
	const statements = textOf(file).match(/^(?:for |if |await |\w+\().*/gm) ?? [];
	return statements.length > 0 && statements.every(line => line.startsWith('describe(') && line.includes(tag));
}

function filesOf(suite) {
	const all = [...new Set(suite.files.flatMap(listFiles))].filter(file => !suite.except?.includes(file));
	const files = suite.containing === undefined ? all : all.filter(file => textOf(file).includes(suite.containing));
	return files.filter(file => suite.isRelease || suite.size === 'lab' || !hasOnlyTagged(file, '@release'));
}

/** Gives each file, from the longest on, to the part that has the least work so far. */
function spread(files, count, secondsOf) {
	const parts = Array.from({ length: count }, () => ({ files: [], seconds: 0 }));
	for (const file of files.toSorted((a, b) => secondsOf(b) - secondsOf(a))) {
		const [least] = parts.toSorted((a, b) => a.seconds - b.seconds);
		least.files.push(file);
		least.seconds += secondsOf(file);
	}
	return parts.filter(part => part.files.length > 0);
}

/** Commands that tests run in their process stop the growth of this space, which would slow all later tests. */
const youngHeap = '--min-semi-space-size=64';

/** Seconds of a file of a spread suite that has no recorded time. */
const usualSeconds = 0.1;

function jobsOf(suite, { times, cores }) {
	const recorded = name => times[suite.name]?.[name];
	const { args = [] } = suite;
	if (suite.files === undefined) return [{ suite, name: suite.name, args, expected: recorded(suite.name) }];
	const files = filesOf(suite);
	if (suite.together) {
		return [{ suite, name: suite.name, args: [...args, ...mocha(files, 'spec')], grep: titlePattern(suite) }];
	}
	if (suite.spread) {
		return spread(files, cores, file => recorded(file) ?? usualSeconds).map((part, index) => ({
			suite,
			name: `${suite.name}, part ${index + 1}`,
			args: [youngHeap, ...mocha(part.files.toSorted(), 'dot')],
			grep: titlePattern(suite),
			expected: part.seconds,
		}));
	}
	return files.map(file => ({
		suite,
		name: file,
		args: mocha([file], 'spec'),
		grep: titlePattern(suite, file),
		expected: recorded(file),
	}));
}

/** A busy machine needs three times the recorded time. Larger sizes have no limit, because their times are not all recorded. */
function limitOf({ suite, expected = 0 }) {
	return suite.isRelease || !['quick', 'ci'].includes(suite.size) ? undefined : Math.max(900, Math.round(6 * expected));
}

/** The processes that run these suites. `expected` is the time of each by `times`, if it has one. After `limit` seconds, it hangs. */
export function listJobs(selected, { times = {}, cores = 2 } = {}) {
	return selected.flatMap(suite => jobsOf(suite, { times, cores })).map(job => ({ ...job, limit: limitOf(job) }));
}
