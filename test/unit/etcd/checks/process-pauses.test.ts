import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/process-pauses.ts';
import type { Pauses } from '../../../../src/model/facts.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';

const from = { endpoint: 'http://m1:2379', memberName: 'm1' };
const watched = (answer: Partial<Pauses>) => ({
	pauses: [{ ...from, answer: { watchedMs: 10_000, fastestMs: 2, silencesMs: [], networkDelays: 0, ...answer } }],
});
const times = (count: number, ms: number) => Array.from({ length: count }, () => ms);

describe('etcd/process-pauses', () => {
	it('reports a pause that is longer than an election timeout', () => {
		const [finding] = findingsIn(check, watched({ silencesMs: [1500, 120, 1400] }));
		assert.match(finding?.message ?? '', /^m1 \S+ was unresponsive for 2\.9 s out of 10 s, up to 1\.5 s at a time/);
	});

	it('reports short pauses that take a quarter of the window', () => {
		assert.equal(findingsIn(check, watched({ silencesMs: times(9, 300) })).length, 1);
		assert.equal(findingsIn(check, watched({ silencesMs: times(9, 300) }), { warnPercent: 30 }).length, 0);
	});

	for (const [name, answer] of [
		['a busy host', { silencesMs: [...times(20, 150), 250, 400] }],
		['one delay in a short window', { watchedMs: 1000, silencesMs: [400] }],
		['a proxy with a slow path behind it', { fastestMs: 1413, silencesMs: times(7, 1450) }],
		['a path that loses packets', { silencesMs: [1200, 650, 700], networkDelays: 9 }],
	] as const) {
		it(`passes for ${name}`, () => {
			assert.equal(verdictOf(check, watched(answer)).kind, 'passed');
		});
	}

	it('is unknown for a member that never responded', () => {
		const pauses = [{ ...from, silence: { stage: 'deadline', message: 'The request timed out.' } } as const];
		assert.equal(verdictOf(check, { pauses }).kind, 'unknown');
	});
});
