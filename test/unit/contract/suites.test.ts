import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { needsOf, selectSuites, sizes } from '../../../scripts/suites.mjs';

describe('The suites of tests', () => {
	it('run every test file in one of the sizes', () => {
		const args = Object.keys(sizes).flatMap(size => selectSuites(size, []).flatMap(suite => suite.args));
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
		assert.deepEqual(globSync(patterns).sort(), globSync('test/**/*.test.ts').sort());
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
		assert.deepEqual(selectSuites('lab', ['kubelet-stopped']).at(-1).args.slice(-2), ['--grep', 'kubelet-stopped']);
	});
});
