import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/watchers-growing.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (value: number | undefined) => pageOf({ etcd_debugging_mvcc_watcher_total: value });

describe('etcd/watchers-growing', () => {
	it('passes for thousands of watchers, and for some that reconnect', () => {
		assert.equal(verdictOf(check, watchedFacts(page(8000), page(8200))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page(0), page(900))).kind, 'passed');
	});

	it('reports a very high number and its growth rate', () => {
		const [many] = findingsIn(check, watchedFacts(page(165_000), page(165_000)));
		assert.match(many?.message ?? '', /m1.* has 165000 watchers\.$/);
		const [growing] = findingsIn(check, watchedFacts(page(20_000), page(30_000)));
		assert.match(growing?.message ?? '', /30000 watchers and gets 1000 more per second/);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(page(undefined), page(undefined))).kind, 'unknown');
	});
});
