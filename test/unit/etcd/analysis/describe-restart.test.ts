import assert from 'node:assert/strict';
import { describeRestart } from '../../../../src/etcd/analysis/process/describe-restart.ts';
import { except, factsOf, memberOf, silent } from '../../../support/facts.ts';

describe('The question before a restart', () => {
	const healthy = factsOf();
	const oneDown = factsOf({ statuses: except(healthy.statuses, 2, silent(2)) });
	const named = (index: number) => ({ name: memberOf(index).name });

	it('says that a healthy cluster keeps its quorum', () => {
		assert.match(describeRestart(healthy, named(0)) ?? '', /3 of 3.*keeps its quorum/);
	});

	it('says that the quorum is lost if another member is down, also if the file names no member', () => {
		assert.match(describeRestart(oneDown, named(0)) ?? '', /2 of 3.*loses its quorum/);
		assert.match(describeRestart(oneDown, { name: undefined }) ?? '', /loses its quorum/);
	});

	it('does not warn for the member that is down, or for another component', () => {
		assert.match(describeRestart(oneDown, named(2)) ?? '', /keeps its quorum/);
		assert.equal(describeRestart(oneDown), 'Voting etcd members: 2 of 3. Quorum needs 2.');
	});

	it('claims nothing about members that were not asked', () => {
		assert.match(describeRestart(factsOf({ statuses: healthy.statuses.slice(0, 1) }), named(0)) ?? '', /may cost/);
		assert.equal(describeRestart({}, named(0)), undefined);
	});
});
