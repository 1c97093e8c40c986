import { decideVerdict } from '../../../src/engine/verdict.ts';
import { Random } from '../../drills/random.ts';
import type { Invariant } from '../invariant.ts';
import { findPlainRun, judgeAgain } from '../judge-again.ts';
import { assertFirstLineAgrees } from './first-line.ts';
import { assertStepsChangeSomething } from './useful-steps.ts';

const optional = ['metrics', 'pauses', 'peerConnections', 'health', 'podLogs', 'kubeEvents', 'leases', 'manifests'];

export const missingFacts: Invariant = {
	title: 'Without one or two optional facts, no step changes nothing, and no cause contradicts the first line',
	check(judged, count) {
		const run = findPlainRun(judged);
		const present = optional.filter(name => run?.collected.facts[name]);
		if (present.length === 0) return;
		const random = new Random(judged.name);
		const missing = random.shuffle(present).slice(0, random.pick([1, 2]));
		const facts = Object.fromEntries(Object.entries(run.collected.facts).filter(([name]) => !missing.includes(name)));
		const verdict = decideVerdict(judgeAgain(run, facts));
		if (verdict.explained.causes.length > 0) count('a cause without some facts');
		assertStepsChangeSomething(verdict.explained, facts);
		assertFirstLineAgrees(verdict);
	},
};
