import assert from 'node:assert/strict';
import { hasQuorum, readsAsLoss } from '../../support/data-loss.ts';
import type { Invariant } from '../invariant.ts';
import { findPlainRun, judgeAgain } from '../judge-again.ts';

const refused = { stage: 'tcp', message: 'connect ECONNREFUSED' };

/** A model: no member responds any more, and all else stays as it was recorded. */
function silence(facts) {
	const replies = ['statuses', 'memberLists', 'linearizableReads', 'serializableReads', 'metrics', 'hashes', 'alarms'];
	const silent = replies
		.filter(name => facts[name])
		.map(name => [name, facts[name].map(({ answer: _answer, ...from }) => ({ ...from, silence: refused }))]);
	return { ...facts, ...Object.fromEntries(silent) };
}

export const silentMembers: Invariant = {
	title: 'A step that discards data with a quorum is gone when no member responds',
	check(judged, count) {
		const run = findPlainRun(judged);
		const hasLoss = run?.report.causes.some(({ steps }) => steps.some(step => step.discardsData));
		if (!hasLoss || !hasQuorum(run.collected.facts)) return;
		count('a loss with quorum');
		const steps = judgeAgain(run, silence(run.collected.facts)).causes.flatMap(each => each.steps);
		assert.deepEqual(
			steps.filter(step => step.discardsData || readsAsLoss(step.text)).map(({ text }) => text),
			[],
		);
	},
};
