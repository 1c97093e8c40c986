import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-snapshot.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { histogram, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const received = 'etcd_snap_db_save_total_duration_seconds';
const saved = 'etcd_snap_fsync_duration_seconds';

describe('etcd/slow-snapshot', () => {
	it('passes for fast snapshots, and without any', () => {
		assert.equal(verdictOf(check, watchedFacts(pageOf(), pageOf())).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(pageOf({}, histogram(received, {})))).kind, 'passed');
	});

	it('reports slow received and saved snapshots since the process start', () => {
		const slow = pageOf({}, [
			...histogram(received, { 51.2: 1, 0.4: 3 }),
			...histogram(saved, { 2.048: 2, 0.001: 50 }),
		]);
		const messages = findingsIn(check, watchedFacts(slow, slow)).map(({ message }) => message);
		assert.match(messages[0] ?? '', /m1.*1 of 4 snapshots.*to receive since.*process started 24 hr ago/);
		assert.match(messages[1] ?? '', /m1.*2 of 52 snapshot/);
	});

	it('ignores 1 % of slow ones', () => {
		const page = pageOf({}, histogram(saved, { 2.048: 2, 0.001: 198 }));
		assert.equal(verdictOf(check, watchedFacts(page, page)).kind, 'passed');
	});

	it('warns only of one in the window', () => {
		const page = count => pageOf({}, histogram(saved, { 2.048: count }));
		const rate = later => findingsIn(check, watchedFacts(page(1), page(later)))[0].severity;
		assert.deepEqual([rate(1), rate(2)], ['info', 'warning']);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts([], [])).kind, 'unknown');
	});
});
