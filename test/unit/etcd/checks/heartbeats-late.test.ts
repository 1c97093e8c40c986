import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/heartbeats-late.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

const late = (count: number | undefined, values = {}) =>
	pageOf({ etcd_server_heartbeat_send_failures_total: count, ...values });

describe('etcd/heartbeats-late', () => {
	it('passes for old delays and a single one', () => {
		assert.equal(verdictOf(check, watchedFacts(late(800), late(802))).kind, 'passed');
	});

	it('counts late heartbeats in the window', () => {
		assert.match(findingsIn(check, watchedFacts(late(800), late(812)))[0]?.message ?? '', /m1.*12 late.*in 10 s/);
		assert.equal(findingsIn(check, watchedFacts(late(800), late(812)), { warnCount: 13 }).length, 0);
	});

	it('is unknown with one sample, after a restart, or without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(late(800))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(late(800), late(900, restarted))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(late(undefined), late(undefined))).kind, 'unknown');
	});
});
