import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/open-read-transactions.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (value: number | undefined) => pageOf({ etcd_mvcc_db_open_read_transactions: value });

describe('etcd/open-read-transactions', () => {
	it('passes with a small number or a short peak', () => {
		assert.equal(verdictOf(check, watchedFacts(page(9), page(9))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page(50), page(9))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page(9), page(50))).kind, 'passed');
	});

	it('reports a high number in both samples', () => {
		const [finding] = findingsIn(check, watchedFacts(page(50), page(12)));
		assert.match(finding?.message ?? '', /^m1 .*: 12 read transactions stay open/);
		assert.equal(findingsIn(check, watchedFacts(page(50), page(12)), { warnCount: 13 }).length, 0);
	});

	it('is unknown with one high sample or without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(page(50))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(page(9))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page(undefined), page(undefined))).kind, 'unknown');
	});
});
