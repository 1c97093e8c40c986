import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-backend-commit.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { everywhere, histogram, pageOf, restarted } from '../../../support/metrics-page.ts';

const family = 'etcd_disk_backend_commit_duration_seconds';
const page = (counts: Record<string, number>) => pageOf({}, histogram(family, { 0.001: 200, ...counts }));
const facts = (counts: Record<string, number>) => everywhere(page({}), page(counts));

describe('etcd/slow-backend-commit', () => {
	it('passes up to 16 ms', () => {
		assert.equal(verdictOf(check, facts({ 0.016: 50 })).kind, 'passed');
	});

	it('reports a warning above 25 ms and an error above 500 ms', () => {
		const severities = ['0.032', '0.128', '1.024'].map(le => findingsIn(check, facts({ [le]: 50 }))[1]?.severity);
		assert.deepEqual(severities, ['warning', 'warning', 'error']);
		assert.match(
			findingsIn(check, facts({ 0.128: 50 }))[1]?.message ?? '',
			/^m1 .*between 64 ms and 128 ms.*50 commits in 10 s/,
		);
	});

	it('ignores one or two slow commits', () => {
		assert.equal(verdictOf(check, facts({ 0.001: 248, 0.128: 2 })).kind, 'passed');
	});

	it('is unknown with few commits or after a restart', () => {
		assert.equal(verdictOf(check, facts({ 0.128: 19 })).kind, 'unknown');
		const afterRestart = pageOf(restarted, histogram(family, { 0.128: 100 }));
		assert.equal(verdictOf(check, everywhere(page({}), afterRestart)).kind, 'unknown');
	});

	it('covers the time since the process start with one sample', () => {
		const [finding] = findingsIn(check, everywhere(page({ 0.128: 50 })));
		assert.match(finding?.message ?? '', /commits since.*process started 24 h/);
	});

	it('reports no error for the time since the process start', () => {
		assert.equal(findingsIn(check, everywhere(page({ 1.024: 50 })))[0]?.severity, 'warning');
	});
});
