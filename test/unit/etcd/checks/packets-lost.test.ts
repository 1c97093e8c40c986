import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/packets-lost.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';

const delayed = (counts: readonly number[], watchedMs = 10_000) => ({
	pauses: counts.map((networkDelays, index) => ({
		endpoint: `http://m${index}:2379`,
		answer: { watchedMs, fastestMs: 2, silencesMs: [], networkDelays },
	})),
});

describe('etcd/packets-lost', () => {
	it('passes for a few delays, and for as few in a longer window', () => {
		assert.equal(verdictOf(check, delayed([0, 3, 1])).kind, 'passed');
		assert.equal(verdictOf(check, delayed([0, 18, 1], 60_000)).kind, 'passed');
	});

	it('warns about a member whose path is worse than that of another one', () => {
		assert.deepEqual(
			findingsIn(check, delayed([0, 7, 0])).map(({ severity, message }) => [severity, message]),
			[['warning', 'The network delayed 7 requests to http://m1:2379 in 10 s.']],
		);
	});

	it('only informs if the network of this machine can be the reason', () => {
		assert.deepEqual(
			findingsIn(check, delayed([9, 7, 2])).map(({ severity }) => severity),
			['info', 'info'],
		);
	});
});
