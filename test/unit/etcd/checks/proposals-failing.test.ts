import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/proposals-failing.ts';
import { findingsIn, now, verdictOf } from '../../../support/facts.ts';
import { pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

const failed = (count: number | undefined, values = {}) =>
	pageOf({ etcd_server_proposals_failed_total: count, ...values });

describe('etcd/proposals-failing', () => {
	it('passes up to five per second, whatever failed earlier', () => {
		assert.equal(verdictOf(check, watchedFacts(failed(9000), failed(9050))).kind, 'passed');
	});

	it('reports the member and the number of failures in the window', () => {
		const [finding] = findingsIn(check, watchedFacts(failed(9000), failed(9060)));
		assert.match(finding?.message ?? '', /^m1 .* 60 proposals failed in 10 s/);
		assert.equal(findingsIn(check, watchedFacts(failed(9000), failed(9060)), { perSecond: 7 }).length, 0);
	});

	it('uses the average since the process start with one sample, after at least 15 minutes', () => {
		const [finding] = findingsIn(check, watchedFacts(failed(6 * 86_400)));
		assert.match(finding?.message ?? '', /since.*process started 24 hr ago/);
		const young = failed(600, { process_start_time_seconds: now / 1000 - 60 });
		assert.equal(verdictOf(check, watchedFacts(young)).kind, 'passed');
	});

	it('is unknown after a restart or without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(failed(1), failed(100, restarted))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(failed(undefined), failed(undefined))).kind, 'unknown');
	});
});
