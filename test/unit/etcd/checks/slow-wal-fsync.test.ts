import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-wal-fsync.ts';
import { except, each, factsOf, findingsIn, metricsOf, silent, verdictOf } from '../../../support/facts.ts';
import { histogram, pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

const family = 'etcd_disk_wal_fsync_duration_seconds';
const before = pageOf({}, histogram(family, { 0.001: 1000 }));
const after = (counts: Record<string, number>) => pageOf({}, histogram(family, { 0.001: 1000, ...counts }));
/** The other members have fast writes. */
const facts = (counts: Record<string, number>) => {
	const fast = each(index => metricsOf(before, after({ 0.001: 1100 }), index));
	return factsOf({
		metrics: fast.map((reply, i) => (i === 1 ? { ...reply, answer: metricsOf(before, after(counts)) } : reply)),
	});
};

describe('etcd/slow-wal-fsync', () => {
	it('passes for a fast disk', () => {
		assert.equal(verdictOf(check, facts({ 0.001: 1200 })).kind, 'passed');
	});

	it('reports the member, the percentile with its bounds, and the number of fsyncs', () => {
		const [finding, ...more] = findingsIn(check, facts({ 0.032: 100 }));
		assert.deepEqual(more, []);
		assert.equal(finding?.severity, 'warning');
		assert.match(finding.message, /m1.*about 31\.8 ms.*16 ms and 32.*in 10/);
		assert.deepEqual(finding.anchor, { kind: 'flag', component: 'etcd', flags: ['wal-dir', 'data-dir'], member: 'm1' });
	});

	it('reports an error above one second, and only the lower bound of the last bucket', () => {
		const [finding] = findingsIn(check, facts({ '+Inf': 100 }));
		assert.equal(finding?.severity, 'error');
		assert.match(finding.message, /over 8\.19 s/);
	});

	it('reports no error for the time since the process start', () => {
		assert.equal(findingsIn(check, watchedFacts(after({ '+Inf': 100 })))[0]?.severity, 'warning');
	});

	it('ignores one slow fsync of fifty', () => {
		assert.equal(verdictOf(check, facts({ 0.001: 1049, 0.512: 1 })).kind, 'passed');
		assert.equal(verdictOf(check, facts({ 0.001: 1047, 0.512: 3 })).kind, 'failed');
	});

	it('counts all fsyncs above the limit', () => {
		assert.equal(verdictOf(check, facts({ 0.064: 80, 0.128: 2 })).kind, 'failed');
	});

	it('uses the limit from its parameter', () => {
		assert.equal(findingsIn(check, facts({ 0.032: 100 }), { warnMs: 40 }).length, 0);
	});

	it('is unknown with nineteen fsyncs', () => {
		const verdict = verdictOf(check, facts({ 0.032: 19 }));
		assert.equal(verdict.kind, 'unknown');
		assert.match('reason' in verdict ? String(verdict.reason) : '', /m1.*only 19.*in 10 s/);
	});

	it('covers the time since the process start with one sample', () => {
		const slow = watchedFacts(after({ 0.032: 100 }));
		assert.match(findingsIn(check, slow)[0]?.message ?? '', /since.*process started 24 h/);
		assert.equal(verdictOf(check, watchedFacts(before)).kind, 'passed');
	});

	it('is unknown if a member restarted, does not respond, or lacks the metric', () => {
		const fast = each(index => metricsOf(before, after({ 0.001: 1100 }), index));
		for (const odd of [silent(1), { ...fast[1], endpoint: '', answer: metricsOf(before, pageOf(restarted)) }]) {
			assert.equal(verdictOf(check, factsOf({ metrics: except(fast, 1, odd) })).kind, 'unknown');
		}
		assert.equal(verdictOf(check, watchedFacts([])).kind, 'unknown');
	});
});
