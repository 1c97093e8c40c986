import assert from 'node:assert/strict';
import { preliminaryReport } from '../../../src/engine/proved-part.ts';

describe('The preliminary report', () => {
	const checks = [{ id: 'etcd/slow-wal-fsync', needs: ['metrics'] }];
	const reportWith = verdict => ({
		state: { reads: 'work', healthy: 1, members: 1 },
		members: [{ reachable: true, role: 'leader' }],
		verdicts: [{ check: 'etcd/slow-wal-fsync', verdict }],
		notes: [],
	});

	it('does not say that a check has passed while it is still sampling', () => {
		assert.deepEqual(preliminaryReport(reportWith({ kind: 'passed' }), checks).verdicts, []);
	});

	it('is not shown if such a check has already failed', () => {
		const findings = [{ check: 'etcd/slow-wal-fsync', severity: 'warning', message: 'Slow.' }];
		assert.equal(preliminaryReport(reportWith({ kind: 'failed', findings }), checks), undefined);
	});
});
