import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/term-growing.ts';
import { each, except, factsOf, findingsIn, silent, statusOf, verdictOf } from '../../../support/facts.ts';

const terms = (...values: readonly number[]) => each(index => statusOf(index, { raftTerm: values[index] ?? 0 }));

describe('etcd/term-growing', () => {
	it('does not apply if the members agreed in the first sample', () => {
		assert.equal(verdictOf(check, factsOf()).kind, 'notApplicable');
	});

	it('passes for one election', () => {
		assert.equal(verdictOf(check, factsOf({ statuses: terms(2, 3, 2), statusesLater: terms(3, 3, 3) })).kind, 'passed');
	});

	it('reports the member with an increasing term', () => {
		const [finding, ...more] = findingsIn(check, factsOf({ statuses: terms(2, 9, 2), statusesLater: terms(2, 12, 2) }));
		assert.deepEqual(more, []);
		assert.match(finding?.message ?? '', /m1.*term.*by 3/);
	});

	it('is unknown if a member does not respond again', () => {
		const statusesLater = except(terms(2, 2, 2), 1, silent(1));
		assert.equal(verdictOf(check, factsOf({ statuses: terms(2, 9, 2), statusesLater })).kind, 'unknown');
	});
});
