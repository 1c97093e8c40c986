import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/read-indexes-failing.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

const page = (slow: number | undefined, failed: number, values = {}) =>
	pageOf({ etcd_server_slow_read_indexes_total: slow, etcd_server_read_indexes_failed_total: failed, ...values });

describe('etcd/read-indexes-failing', () => {
	it('passes for earlier failures and a single one', () => {
		assert.equal(verdictOf(check, watchedFacts(page(90, 3), page(91, 3))).kind, 'passed');
	});

	it('counts slow and failed read indexes in the window', () => {
		const [finding] = findingsIn(check, watchedFacts(page(90, 3), page(94, 4)));
		assert.match(finding?.message ?? '', /m1.*4.*and 1.*in 10 s/);
	});

	it('leaves a missing leader and an election to other checks', () => {
		for (const values of [{ etcd_server_has_leader: 0 }, { etcd_server_leader_changes_seen_total: 2 }]) {
			assert.equal(verdictOf(check, watchedFacts(page(0, 0), page(9, 9, values))).kind, 'notApplicable');
		}
	});

	it('is unknown with one sample, after a restart, or without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(page(9, 9))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(page(0, 0), page(9, 9, restarted))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(page(undefined, 0), page(undefined, 9))).kind, 'unknown');
	});
});
