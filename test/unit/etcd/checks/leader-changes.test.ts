import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/leader-changes.ts';
import { findingsIn, now, verdictOf } from '../../../support/facts.ts';
import { pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (changes: number | undefined, minutes: number) =>
	pageOf({
		etcd_server_leader_changes_seen_total: changes,
		process_start_time_seconds: now / 1000 - minutes * 60,
	});
const facts = (changes: number | undefined, minutes: number) =>
	watchedFacts(page(changes, minutes), page(changes, minutes));

describe('etcd/leader-changes', () => {
	it('passes for the first election and a few more', () => {
		assert.equal(verdictOf(check, facts(1, 1)).kind, 'passed');
		assert.equal(verdictOf(check, facts(4, 1)).kind, 'passed');
	});

	it('counts changes since the process start if it is recent', () => {
		const [finding, ...more] = findingsIn(check, facts(5, 5));
		assert.deepEqual(more, []);
		assert.match(finding?.message ?? '', /m1.*4.*since.*process started 5 min ago/);
		assert.deepEqual(finding?.subject, { kind: 'cluster' });
		assert.equal(findingsIn(check, facts(5, 5), { warnCount: 5 }).length, 0);
	});

	it('uses the average of an older process', () => {
		assert.equal(verdictOf(check, facts(40, 24 * 60)).kind, 'passed');
		const [finding] = findingsIn(check, facts(401, 24 * 60));
		assert.match(finding?.message ?? '', /on average 4\.2 in 15 minutes/);
	});

	it('finds elections in the window, however old the process is', () => {
		const during = (changes: number) => watchedFacts(page(40, 24 * 60), page(40 + changes, 24 * 60));
		assert.equal(verdictOf(check, during(1)).kind, 'passed');
		assert.match(findingsIn(check, during(2))[0]?.message ?? '', /saw 2 leader changes in /);
	});

	it('has the same result with one sample', () => {
		assert.equal(findingsIn(check, watchedFacts(page(5, 5))).length, 1);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, facts(undefined, 5)).kind, 'unknown');
	});
});
