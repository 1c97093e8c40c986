import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/many-keys.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { everywhere, pageOf } from '../../../support/metrics-page.ts';

const facts = (keys: number | undefined) => everywhere(pageOf({ etcd_debugging_mvcc_keys_total: keys }));

describe('etcd/many-keys', () => {
	it('passes up to one million', () => {
		assert.equal(verdictOf(check, facts(1_000_000)).kind, 'passed');
	});

	it('reports a warning above one million and an error above three, once per cluster', () => {
		const [finding, ...more] = findingsIn(check, facts(1_500_000));
		assert.deepEqual([finding?.severity, more.length], ['warning', 0]);
		assert.match(finding?.message ?? '', /1500000 keys/);
		assert.equal(findingsIn(check, facts(3_500_000))[0]?.severity, 'error');
		assert.equal(findingsIn(check, facts(1_500_000), { warnCount: 2_000_000 }).length, 0);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, facts(undefined)).kind, 'unknown');
	});
});
