import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { run } from '../../../scripts/setup/exec.mjs';
import { listJobs, needsOf, quickFiles, selectSuites, sizes } from '../../../scripts/suites.mjs';

const jobsOf = (size: string) => listJobs(selectSuites(size, []));

describe('The suites of tests', () => {
	it('run every test file in one of the sizes', () => {
		const args = Object.keys(sizes).flatMap(size => jobsOf(size).flatMap(job => job.args));
		// These two folders have runners of their own.
		const patterns = [
			'test/unit/**/*.test.ts',
			'test/extension/*.test.ts',
			...args.filter(each => each.endsWith('.test.ts')),
		];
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

	it('run each test of the shared files once before a release, and in CI unless it has the tag', async () => {
		const dryRun = ['node_modules/mocha/bin/mocha.js', '--no-config', '--dry-run', '--reporter', 'json', ...quickFiles];
		const testsWith = async (versions: string) =>
			JSON.parse(await run(process.execPath, dryRun, { env: { ...process.env, QUORUM_TEST_ETCD: versions } })).tests;
		const [quick, all] = await Promise.all([testsWith('3.6'), testsWith('')]);
		const titlesIn = (size: string) =>
			jobsOf(size).flatMap(({ suite, name, grep }) =>
				(suite.size === 'quick' ? quick : all)
					.filter(({ file }) => file.endsWith(`/${name}`))
					.map(({ fullTitle }) => fullTitle)
					.filter(title => new RegExp(grep).test(title)),
			);
		const titles = all.map(({ fullTitle }) => fullTitle).sort();
		assert.deepEqual(titlesIn('release').sort(), titles);
		assert.deepEqual(
			[...titlesIn('quick'), ...titlesIn('integration')].sort(),
			titles.filter(title => !title.includes('@release')),
		);
	});
});
