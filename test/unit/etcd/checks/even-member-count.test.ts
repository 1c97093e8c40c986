import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/even-member-count.ts';
import {
	each,
	endpoints,
	factsOf,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/even-member-count', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports two and four voters', () => {
		const two = factsOf({ memberLists: each(() => memberListOf({ members: [memberOf(0), memberOf(1)] })) });
		const finding = onlyFinding(check, two);
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /two voters, one failure loses quorum/);
		const four = [memberOf(0), memberOf(1), memberOf(2), memberOf(0, { id: 'abc' })];
		assert.match(
			onlyFinding(check, factsOf({ memberLists: each(() => memberListOf({ members: four })) })).message,
			/4 voters tolerate no more failures than 3 voters/,
		);
	});

	it('ignores learners', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2), memberOf(0, { id: 'abc', isLearner: true })];
		isQuiet(check, factsOf({ memberLists: each(() => memberListOf({ members })) }));
	});

	it('is unknown without a member list', () => {
		assert.match(
			unknownReason(check, factsOf({ memberLists: endpoints.map((_, i) => silent(i, 'tls', 'refused')) })),
			/refused/,
		);
	});
});
