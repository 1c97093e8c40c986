import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/revision-churn.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { everywhere, pageOf, restarted } from '../../../support/metrics-page.ts';

const page = (revision: number | undefined, values = {}) =>
	pageOf({ etcd_debugging_mvcc_current_revision: revision, ...values });

describe('etcd/revision-churn', () => {
	it('passes up to a thousand writes per second', () => {
		assert.equal(verdictOf(check, everywhere(page(5), page(10_005))).kind, 'passed');
	});

	it('reports information once per cluster', () => {
		const [finding, ...more] = findingsIn(check, everywhere(page(5), page(15_005)));
		assert.deepEqual(more, []);
		assert.equal(finding?.severity, 'info');
		assert.match(finding.message, /15000 revisions were.*in 10 s.*1500.*second/);
		assert.equal(findingsIn(check, everywhere(page(5), page(15_005)), { perSecond: 2000 }).length, 0);
	});

	it('is unknown with one sample, after a restart, or without the metric', () => {
		assert.equal(verdictOf(check, everywhere(page(5))).kind, 'unknown');
		assert.equal(verdictOf(check, everywhere(page(5), page(15_005, restarted))).kind, 'unknown');
		assert.equal(verdictOf(check, everywhere(page(undefined), page(undefined))).kind, 'unknown');
	});
});
