import assert from 'node:assert/strict';
import { asLocal, Trial } from '../../support/plan-trial.ts';
import type { Invariant } from '../invariant.ts';
import { findPlainRun } from '../judge-again.ts';

export const printedPlans: Invariant = {
	title: 'A printed command of Quorum is accepted by its plan',
	check(judged, count) {
		const facts = findPlainRun(judged)?.collected.facts;
		// Without a member, no command has an endpoint.
		if (!facts?.statuses) return;
		const trial = new Trial();
		trial.judge(judged.name, asLocal(facts));
		trial.tried.forEach(command => count(`the plan of ${command}`));
		assert.deepEqual(trial.refused, []);
	},
};
