import assert from 'node:assert/strict';
import { formatGoDuration, toEtcdDiagnosis } from '../../../src/report/etcd-diagnosis.ts';
import { readForeign } from '../../../src/etcd/import/read.ts';
import { mergeFound } from '../../../src/etcd/import/merge.ts';
import { endpoints, factsOf, ids, now, silent } from '../../support/facts.ts';
import { runOf } from './sample-run.ts';

describe('the etcd-diagnosis export', () => {
	const { statuses, linearizableReads } = factsOf();
	const facts = factsOf({
		statuses: [...statuses.slice(0, 2), silent(2, 'tcp', 'connection refused')],
		linearizableReads: [...linearizableReads.slice(0, 2), silent(2, 'tcp', 'connection refused')],
	});
	const text = toEtcdDiagnosis(runOf(facts));

	it('contains exact 64-bit IDs as numbers', () => {
		for (const id of ids) {
			assert.ok(text.includes(`"ID": ${BigInt(`0x${id}`)}`), id);
		}
	});

	it('has the five plugins in order, and can be imported again', () => {
		const names = [...text.matchAll(/"name": "(\w+Checker)"/g)].map(match => match[1]);
		assert.deepEqual(names, [
			'membershipChecker',
			'epStatusChecker',
			'serializableReadChecker',
			'linearizableReadChecker',
			'metricsChecker',
		]);
		const back = mergeFound(readForeign(text, 'report.json'), now).facts;
		assert.deepEqual(back.statuses?.slice(0, 2), facts.statuses.slice(0, 2));
		const silence = back.statuses?.[2];
		assert.ok(silence && 'silence' in silence && silence.silence.stage === 'tcp');
		assert.deepEqual(back.memberLists?.[0], facts.memberLists[0]);
		assert.equal(back.endpoints?.length, endpoints.length);
	});

	it('does not report failures as success', () => {
		assert.match(text, /"name": "linearizableReadChecker",\s*"summary": "Unsuccessful"/);
		assert.match(text, /Failed to get endpoint status from \\"http:\/\/127.0.0.1:32379\\": connection refused/);
	});

	it('reports a plugin without facts as failed', () => {
		const { metrics: _metrics, ...rest } = facts;
		assert.match(toEtcdDiagnosis(runOf(rest)), /"name": "metricsChecker",\s*"reason": "/);
	});

	it('formats durations like Go', () => {
		assert.deepEqual([0.7429, 2.5, 5001].map(formatGoDuration), ['742.9µs', '2.5ms', '5.001s']);
	});
});
