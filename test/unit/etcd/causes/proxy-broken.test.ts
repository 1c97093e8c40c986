import assert from 'node:assert/strict';
import cause from '../../../../src/causes/etcd/access/proxy-broken.ts';
import type { Facts, Stage } from '../../../../src/model/facts.ts';
import { factsOf, memberOf, silent } from '../../../support/facts.ts';

describe('etcd/proxy-broken', () => {
	const healthy = factsOf();
	const impactsOf = (endpoint: string, stage: Stage, facts: Facts = healthy) => {
		const failed = { endpoint, silence: { stage, message: 'It failed.' } };
		const statuses = [...facts.statuses, failed];
		const linearizableReads = [...facts.linearizableReads, failed];
		return [...cause.find({ ...facts, statuses, linearizableReads }, [], new Set())].map(({ impact }) => impact);
	};

	it('is urgent if the endpoint accepts connections, and can wait for an old address', () => {
		assert.deepEqual(impactsOf('http://10.0.0.9:2379', 'deadline'), ['workloads']);
		assert.deepEqual(impactsOf('http://10.0.0.9:2379', 'tcp'), ['load']);
	});

	it('does not blame the endpoint while a member fails', () => {
		const linearizableReads = healthy.linearizableReads.with(1, silent(1, 'deadline', 'No response.'));
		assert.deepEqual(impactsOf('http://10.0.0.9:2379', 'deadline', { ...healthy, linearizableReads }), []);
	});

	it('leaves a peer URL, another scheme and a refusal to other causes', () => {
		assert.deepEqual(impactsOf(memberOf(0).peerUrls[0] ?? '', 'protocol'), []);
		assert.deepEqual(impactsOf('https://10.0.0.9:2379', 'protocol'), []);
		assert.deepEqual(impactsOf('http://10.0.0.9:2379', 'authentication'), []);
	});
});
