import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/read-fails.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { each, except, factsOf, findingsIn, silent, statusOf, verdictOf } from '../../../support/facts.ts';

const fine = each(() => ({ tookMs: 3 }));
const late = silent(1, 'deadline', 'No answer within 5 s.');
const linearizable = (reply = late): Partial<Facts> => ({ linearizableReads: except(fine, 1, reply) });

describe('etcd/read-fails', () => {
	it('passes if both reads succeed', () => {
		assert.equal(verdictOf(check, factsOf()).kind, 'passed');
	});

	it('distinguishes failed linearizable reads from failed serializable reads', () => {
		const [finding, ...more] = findingsIn(check, factsOf(linearizable()));
		assert.deepEqual(more, []);
		assert.equal(finding?.severity, 'error');
		assert.match(finding.message, /m1.*reads, but.*No answer within 5 s/);
		const [both, ...others] = findingsIn(
			check,
			factsOf({ ...linearizable(), serializableReads: except(fine, 1, late) }),
		);
		assert.deepEqual(others, []);
		assert.match(both?.message ?? '', /Serializable reads from/);
	});

	it('reports the remaining member after a loss of quorum', () => {
		const statuses = [silent(0), ...each(i => statusOf(i, { leaderId: '0' })).slice(1, 2), silent(2)];
		const [finding, ...more] = findingsIn(check, factsOf({ statuses, ...linearizable() }));
		assert.deepEqual(more, []);
		assert.match(finding?.message ?? '', /^m1 /);
	});

	it('ignores reads that a learner does not support', () => {
		const reply = silent(1, 'etcd', 'Learners do not support this request.', 'unsupported');
		assert.equal(verdictOf(check, factsOf(linearizable(reply))).kind, 'passed');
	});

	it('is unknown if authentication is required or no read was tried', () => {
		const reply = silent(1, 'authentication', 'etcd wants a user and password');
		assert.equal(verdictOf(check, factsOf(linearizable(reply))).kind, 'unknown');
		assert.equal(verdictOf(check, factsOf({ linearizableReads: [] })).kind, 'unknown');
	});

	it('reports a member without a status', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'etcd', 'etcdserver: request timed out'),
		);
		const [finding, ...more] = findingsIn(check, factsOf({ statuses }));
		assert.deepEqual(more, []);
		assert.equal(finding?.severity, 'error');
		assert.match(finding.message, /m1.*etcdserver: request timed out/);
	});

	it('ignores a member that is down', () => {
		const facts = factsOf({
			...linearizable(),
			statuses: except(
				each(i => statusOf(i)),
				1,
				silent(1),
			),
		});
		assert.equal(verdictOf(check, facts).kind, 'unknown');
	});
});
