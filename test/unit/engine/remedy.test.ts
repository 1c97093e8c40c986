import assert from 'node:assert/strict';
import { describeRemedy, rollingRestart } from '../../../src/engine/remedy.ts';
import check from '../../../src/etcd/checks/versions/version-with-known-bug.ts';
import { answering, factsOf, memberListOf, memberOf, verdictOf } from '../../support/facts.ts';

function remedyWith(...members: ReturnType<typeof memberOf>[]): string {
	const verdict = verdictOf(check, factsOf({ memberLists: [answering(0, memberListOf({ members }))] }));
	return verdict.kind === 'failed' ? (verdict.findings[0]?.remedy ?? '') : assert.fail(verdict.kind);
}

describe('A remedy that needs a restart', () => {
	it('restarts several voters one at a time', () => {
		assert.equal(remedyWith(memberOf(0), memberOf(1), memberOf(2)), `${check.remedy} ${rollingRestart}`);
		assert.equal(describeRemedy(check), `${check.remedy} ${rollingRestart}`);
	});

	it('does not ask a single voter to wait until it tolerates a failure', () => {
		const remedy = remedyWith(memberOf(0), { ...memberOf(1), isLearner: true });
		assert.match(remedy, /planned outage: it is the only voter\.$/);
		assert.doesNotMatch(remedy, /tolerates/);
	});
});
