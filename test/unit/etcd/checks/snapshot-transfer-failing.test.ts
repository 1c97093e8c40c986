import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/snapshot-transfer-failing.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { labelled, pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

const page = (sent: number, received: number, values = {}) =>
	pageOf(values, [
		labelled('etcd_network_snapshot_send_failures', { To: 'a' }, sent),
		labelled('etcd_network_snapshot_receive_failures', { From: 'b' }, received),
	]);

describe('etcd/snapshot-transfer-failing', () => {
	it('passes for earlier failures, and without any transfer', () => {
		assert.equal(verdictOf(check, watchedFacts(page(4, 2), page(4, 2))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(pageOf(), pageOf())).kind, 'passed');
	});

	it('counts failures in the window', () => {
		const [finding] = findingsIn(check, watchedFacts(page(4, 2), page(5, 4)));
		assert.match(finding?.message ?? '', /m1.*1 snapshot could not be sent and 2.*received in 10 s/);
	});

	it('is unknown with one sample or after a restart', () => {
		assert.equal(verdictOf(check, watchedFacts(page(4, 2))).kind, 'unknown');
		assert.equal(verdictOf(check, watchedFacts(page(4, 2), page(9, 9, restarted))).kind, 'unknown');
	});
});
