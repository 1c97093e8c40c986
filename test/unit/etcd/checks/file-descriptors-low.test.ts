import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/file-descriptors-low.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const facts = (open: number | undefined, more = {}) => watchedFacts(pageOf({ process_open_fds: open, ...more }));

describe('etcd/file-descriptors-low', () => {
	it('passes below 80 % of the limit', () => {
		assert.equal(verdictOf(check, facts(819)).kind, 'passed');
	});

	it('reports the number in use and the limit', () => {
		assert.match(findingsIn(check, facts(820))[0]?.message ?? '', /^m1 .* uses 820 of its 1024 file descriptors/);
		assert.equal(findingsIn(check, facts(820), { warnPercent: 90 }).length, 0);
	});

	it("uses etcd's own metrics if those of Prometheus are missing", () => {
		assert.equal(findingsIn(check, facts(undefined, { os_fd_used: 90, os_fd_limit: 100 })).length, 1);
	});

	it('is unknown without both metrics', () => {
		assert.equal(verdictOf(check, facts(undefined)).kind, 'unknown');
	});
});
