import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/health-failing.ts';
import type { Facts, Health } from '../../../../src/model/facts.ts';
import { answering, each, except, factsOf, findingsIn, silent, statusOf, verdictOf } from '../../../support/facts.ts';

const fine: Health = {
	health: { ok: true, reason: '' },
	livez: { ok: true, reason: '' },
	readyz: { ok: true, reason: '' },
};
const facts = (health: Health, overrides: Partial<Facts> = {}) =>
	factsOf({
		health: except(
			each(() => fine),
			1,
			answering(1, health),
		),
		...overrides,
	});
const bad = (reason: string) => ({ ok: false, reason });
const leaderless = each(index => statusOf(index, { leaderId: '0' }));

describe('etcd/health-failing', () => {
	it('passes for healthy pages and pages that a version does not have', () => {
		assert.equal(verdictOf(check, facts(fine)).kind, 'passed');
		assert.equal(verdictOf(check, facts({ health: { ok: true, reason: '' } })).kind, 'passed');
	});

	it('reports the page and its reason', () => {
		const [finding] = findingsIn(check, facts({ ...fine, livez: bad('serializable_read failed: stalled') }));
		assert.equal(finding?.severity, 'error');
		assert.match(finding.message, /^m1 .*\/livez: serializable_read failed: stalled/);
		assert.equal(
			findingsIn(check, facts({ ...fine, health: bad('RANGE ERROR:etcdserver: request timed out') })).length,
			1,
		);
	});

	it("explains a page without a reason, as in etcd 3.4, by the member's alarm", () => {
		const unexplained: Health = { health: bad('') };
		assert.equal(findingsIn(check, facts(unexplained)).length, 1);
		const alarmed = each(index => statusOf(index, { errors: ['memberID:1 alarm:NOSPACE '] }));
		assert.equal(verdictOf(check, facts(unexplained, { statuses: alarmed })).kind, 'notApplicable');
	});

	it('leaves alarms and learners to other checks', () => {
		for (const reason of [
			'ALARM NOSPACE',
			'ALARM CORRUPT',
			'data_corruption failed: alarm',
			'non_learner failed: this is a learner',
		]) {
			assert.equal(verdictOf(check, facts({ ...fine, readyz: bad(reason) })).kind, 'notApplicable', reason);
		}
	});

	it('leaves a missing leader to another check', () => {
		assert.equal(verdictOf(check, facts({ ...fine, health: bad('RAFT NO LEADER') })).kind, 'notApplicable');
		const pages = { health: bad('RANGE ERROR:timed out'), readyz: bad('linearizable_read failed: timed out') };
		assert.equal(verdictOf(check, facts(pages, { statuses: leaderless })).kind, 'notApplicable');
		assert.equal(verdictOf(check, facts(pages)).kind, 'failed');
	});

	it('leaves failing reads to another check, but reports other failures', () => {
		const reads = {
			linearizableReads: except(
				each(() => ({ tookMs: 3 })),
				1,
				silent(1, 'deadline'),
			),
		};
		assert.equal(
			verdictOf(check, facts({ readyz: bad('linearizable_read failed: timed out') }, reads)).kind,
			'notApplicable',
		);
		assert.equal(
			verdictOf(check, facts({ readyz: bad('linearizable_read failed: x; disk failed: y') }, reads)).kind,
			'failed',
		);
	});

	it('is unknown if the pages are not available', () => {
		const health = except(
			each(() => fine),
			1,
			silent(1, 'deadline'),
		);
		assert.equal(verdictOf(check, factsOf({ health })).kind, 'unknown');
	});
});
