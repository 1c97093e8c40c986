import assert from 'node:assert/strict';
import { diagnose } from '../../support/command-line.ts';
import { withHarms } from './harmed-cluster.ts';
import { foreverMs, killed, slowDisk } from './harms.ts';
import { assertBothNamed, pairsFor, titleOf } from './pairs.ts';

/** The other grades are replayed in test/unit/etcd/causes/grades.test.ts, and all pairs run in the lab. */
describe('severe faults @release', function () {
	this.timeout(120_000);

	it('names a disk that takes seconds', async () => {
		const { report, code } = await withHarms({ version: '3.5', size: 1 }, [[slowDisk(2000), 0]], args =>
			diagnose([...args, '--window', '5s']),
		);
		assert.match(report.summary ?? '', /[Tt]he disk of m0 takes 2(\.\d+)? s per write/);
		assert.equal(code, 1);
	});

	it('names a disk of the leader that hangs', async () => {
		const { report } = await withHarms({}, [[slowDisk(foreverMs), 0]], args => diagnose([...args, '--window', '3s']));
		assert.match(report.summary ?? '', /[Tt]he disk of m0 has not completed a write in 3 s/);
	});

	it('says why a user cannot read without quorum', async () => {
		const dead = [1, 2].map(index => [killed, index] as const);
		const { report, stdout } = await withHarms({ hasAuthentication: true, isIdle: true }, dead, args =>
			diagnose([...args, '--window', '0', '--timeout', '3s']),
		);
		assert.match(report.summary ?? '', /^Reads and writes fail because m1 and m2 are not running/);
		assert.match(stdout, /reads from m0 \S+ fail: The member runs, but signing in did not complete/);
	});

	for (const pair of pairsFor(1).slice(0, 2)) {
		it(`names both (${titleOf(pair)})`, () => assertBothNamed(pair));
	}
});
