import assert from 'node:assert/strict';
import { describeRemedy } from '../../../src/engine/remedy.ts';
import check from '../../../src/etcd/checks/versions/version-with-known-bug.ts';
import { answering, factsOf, memberListOf, memberOf, verdictOf } from '../../support/facts.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';
import { renderRemedy } from '../../../src/procedures/remedy.ts';

function remedyWith(...members: ReturnType<typeof memberOf>[]): string {
	const verdict = verdictOf(check, factsOf({ memberLists: [answering(0, memberListOf({ members }))] }));
	return verdict.kind === 'failed' ? (verdict.findings[0]?.remedy ?? '') : assert.fail(verdict.kind);
}

const rollingRestart = 'Restart one member at a time, and only while the cluster tolerates a failure.';

describe('A remedy that needs a restart', () => {
	it('restarts several voters one at a time', () => {
		assert.equal(
			remedyWith(memberOf(0), memberOf(1), memberOf(2)),
			`${renderRemedy(check.remedy, unknownInstallation)} ${rollingRestart}`,
		);
		assert.equal(describeRemedy(check), `${renderRemedy(check.remedy, unknownInstallation)} ${rollingRestart}`);
	});

	it('does not ask a single voter to wait until it tolerates a failure', () => {
		const remedy = remedyWith(memberOf(0), { ...memberOf(1), isLearner: true });
		assert.match(remedy, /planned outage: it is the only voter\.$/);
		assert.doesNotMatch(remedy, /tolerates/);
	});
});
