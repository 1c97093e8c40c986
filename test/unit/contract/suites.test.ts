import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { listJobs } from '../../../scripts/jobs.mjs';
import { run } from '../../../scripts/setup/exec.mjs';
import { needsOf, selectSuites, sharedFiles, sizes } from '../../../scripts/suites.mjs';

const jobsOf = (size: string) => listJobs(selectSuites(size, []));
const testFilesOf = job => job.args.filter(each => each.endsWith('.test.ts'));
const filesOf = (size: string) => jobsOf(size).flatMap(testFilesOf);

describe('The suites of tests', () => {
	it('run every test file in one of the sizes', () => {
		// This folder has a runner of its own.
		const patterns = ['test/extension/*.test.ts', ...Object.keys(sizes).flatMap(filesOf)];
		assert.deepEqual(
			patterns.filter(pattern => globSync(pattern).length === 0),
			[],
		);
		assert.deepEqual([...new Set(globSync(patterns))].sort(), globSync('test/**/*.test.ts').sort());
	});

	it('have each job that may be retried, and none of them is a unit test', () => {
		const onServers = jobsOf('release').filter(({ suite }) => suite.needs !== undefined);
		const listed = Object.keys(JSON.parse(readFileSync('test/retries.json', 'utf8')));
		assert.deepEqual(
			listed.filter(name => !onServers.some(job => job.name === name)),
			[],
		);
	});

	it('need nothing but one etcd for npm test', () => {
		assert.deepEqual(needsOf(selectSuites('quick', [])), { etcd: ['3.6'] });
	});

	it('build no Kubernetes for CI', () => {
		assert.equal(needsOf(selectSuites('ci', [])).builtKubernetes, undefined);
		assert.equal(needsOf(selectSuites('integration', [])).builtKubernetes, true);
	});

	it('repeat no file of CI in the integration tests, except those with tags', () => {
		const inCi = new Set([...filesOf('quick'), ...filesOf('ci')]);
		assert.deepEqual(
			filesOf('integration').filter(file => inCi.has(file) && !sharedFiles.includes(file)),
			[],
		);
	});

	it('spread the unit tests by their recorded times', () => {
		const [long, other] = ['test/unit/cases.test.ts', 'test/unit/contract/suites.test.ts'];
		const jobs = listJobs(selectSuites('quick', ['unit']), { times: { unit: { [long]: 900, [other]: 5 } }, cores: 2 });
		const [first, second] = jobs.map(testFilesOf);
		assert.deepEqual(first, [long]);
		assert.equal(
			second.length,
			jobsOf('quick')
				.filter(({ suite }) => suite.spread)
				.flatMap(testFilesOf).length - 1,
		);
	});

	it('run each unit test in npm test or, with the tag, in CI', () => {
		const patternsOf = (size: string) =>
			jobsOf(size)
				.filter(({ suite }) => suite.spread)
				.map(({ grep }) => new RegExp(grep));
		const sizesOf = (title: string) => ['quick', 'ci'].filter(size => patternsOf(size).some(each => each.test(title)));
		assert.deepEqual(['A check finds', 'A sweep @ci finds'].map(sizesOf), [['quick'], ['ci']]);
		assert.ok(filesOf('ci').includes('test/unit/base/regular-expressions.test.ts'));
	});

	it('can be named in any size, and run after the build', () => {
		for (const suite of ['busy', 'servers', 'faults', 'e2e', 'extension', 'fuzz', 'package', 'cluster']) {
			assert.deepEqual(
				selectSuites('quick', [suite]).map(({ name }) => name),
				['build', suite],
			);
		}
		assert.throws(() => selectSuites('quick', ['server']), /No suite server;/);
	});

	it('select one scenario of the lab', () => {
		const pattern = new RegExp(listJobs(selectSuites('lab', ['kubelet-stopped'])).at(-1).grep);
		assert.match('faults kubelet-stopped', pattern);
		assert.doesNotMatch('faults disk-full', pattern);
	});

	it('run each test of the shared files once before a release, and earlier unless it has the tag @ci', async () => {
		const dryRun = [
			'node_modules/mocha/bin/mocha.js',
			'--no-config',
			'--dry-run',
			'--reporter',
			'json',
			...sharedFiles,
		];
		const testsWith = async (versions: string) =>
			JSON.parse(await run(process.execPath, dryRun, { env: { ...process.env, QUORUM_TEST_ETCD: versions } })).tests;
		const [quick, all] = await Promise.all([testsWith('3.6'), testsWith('')]);
		const titlesIn = (size: string) =>
			jobsOf(size).flatMap(({ suite, name, grep }) =>
				(suite.size === 'integration' ? all : quick)
					.filter(({ file }) => file.endsWith(`/${name}`))
					.map(({ fullTitle }) => fullTitle)
					.filter(title => new RegExp(grep).test(title)),
			);
		const titles = all.map(({ fullTitle }) => fullTitle).sort();
		assert.deepEqual(titlesIn('release').sort(), titles);
		assert.deepEqual(
			['quick', 'ci', 'integration'].flatMap(titlesIn).sort(),
			titles.filter(title => !title.includes('@release')),
		);
	});
});
