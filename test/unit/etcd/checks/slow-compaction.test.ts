import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-compaction.ts';
import { onlyFinding, verdictOf } from '../../../support/facts.ts';
import { histogram, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const family = 'etcd_debugging_mvcc_db_compaction_total_duration_milliseconds';
const page = (counts: Record<string, number>) => pageOf({}, histogram(family, counts));

describe('etcd/slow-compaction', () => {
	it('passes for short compactions, none, or 1 % of long ones', () => {
		assert.equal(verdictOf(check, watchedFacts(page({ 12800: 5 }))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page({}))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page({ 100: 198, 25600: 2 }))).kind, 'passed');
	});

	it('reports long compactions since the process start', () => {
		const finding = onlyFinding(check, watchedFacts(page({ 100: 3, 25600: 1 })));
		assert.match(finding.message, /m1.*1 of 4 compactions.*since.*process started 24 hr ago/);
	});

	it('warns only of one in the window', () => {
		const rate = later => onlyFinding(check, watchedFacts(page({ 25600: 1 }), page(later))).severity;
		assert.deepEqual([rate({ 100: 1, 25600: 1 }), rate({ 25600: 2 })], ['info', 'warning']);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts([], [])).kind, 'unknown');
	});
});
