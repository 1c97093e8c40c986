import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-was-down.ts';
import { factsOf, isQuiet, onlyFinding } from '../../../support/facts.ts';
import { seen, startedAt } from '../../../support/history-facts.ts';
import { pageOf, restarted, watchedFacts } from '../../../support/metrics-page.ts';

describe('etcd/member-was-down', () => {
	it('is quiet for a restart before the diagnosis', () => {
		isQuiet(check, factsOf({ presence: seen({}), metrics: startedAt([-600, -600, -4], [0, 0, 1]) }));
	});

	it('sees a restart between the two samples', () => {
		const { message, severity } = onlyFinding(check, watchedFacts(pageOf(), pageOf(restarted)));
		assert.match(message, /^m1 \S+ restarted during the diagnosis/);
		assert.equal(severity, 'info');
	});

	it('warns of a member that stops responding repeatedly', () => {
		const presence = seen({
			1: [
				[0, 'unreachable'],
				[2, 'responds'],
				[6, 'unreachable'],
				[8, 'responds'],
			],
		});
		const { message, severity } = onlyFinding(check, factsOf({ presence }));
		assert.match(message, /stopped responding 2 times/);
		assert.equal(severity, 'warning');
	});
});
