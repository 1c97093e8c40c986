import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/requests-refused-by-overload.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { handled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (gap: number, refused = 0) =>
	pageOf({ etcd_server_proposals_committed_total: 10_000 + gap, etcd_server_proposals_applied_total: 10_000 }, [
		handled('ResourceExhausted', refused, 'Put'),
	]);

describe('etcd/requests-refused-by-overload', () => {
	it('passes if the member keeps up, even if a full quota rejects writes', () => {
		assert.equal(verdictOf(check, watchedFacts(page(40), page(60, 500))).kind, 'passed');
	});

	it('passes for a short backlog without rejected requests', () => {
		assert.equal(verdictOf(check, watchedFacts(page(6000), page(10))).kind, 'passed');
	});

	it('reports a large backlog in both samples, or in one with rejected requests', () => {
		const [finding] = findingsIn(check, watchedFacts(page(5200), page(6000)));
		assert.equal(finding?.severity, 'error');
		assert.match(finding.message, /m1.*6000.*entries/);
		assert.match(
			findingsIn(check, watchedFacts(page(6000), page(10, 44)))[0]?.message ?? '',
			/committed entries that are not yet applied/,
		);
		assert.equal(findingsIn(check, watchedFacts(page(6000))).length, 1);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts([], [])).kind, 'unknown');
	});
});
