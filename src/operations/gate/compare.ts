import { defaultSettings, type Check } from '../../engine/check.ts';
import { diagnose, findingsOf } from '../../engine/diagnose.ts';
import { checks } from '../../etcd/checks/index.ts';
import type { DataHash, Facts } from '../../model/facts.ts';
import { identify } from '../../model/members.ts';
import { answersOf, failedReplies, labelOf } from '../../model/reply.ts';
import { countMembers, type Comparison, type Difference, type Side } from './comparison.ts';

/** The facts that are read before a plan. Every check that guards plans must work with these. */
export const comparedFacts = ['statuses', 'statusesLater', 'memberLists', 'hashes', 'linearizableReads'] as const;

export type ComparedFacts = Pick<Facts, (typeof comparedFacts)[number]>;

export const guardingChecks: readonly Check[] = checks.filter(({ guards }) => guards !== undefined);

/** Runs the checks that guard plans, with their defaults: a setting that hides a finding does not make a plan safe. */
export function compare(given: ComparedFacts): Comparison {
	const facts = { ...given, ...identify(given) };
	const report = diagnose(guardingChecks, { facts, gaps: {} }, defaultSettings, { name: '', takenAt: 0 });
	const differences = findingsOf(report).map(({ check, message, subject }): Difference => ({
		about: guardingChecks.find(({ id }) => id === check)?.guards ?? 'data',
		message,
		...(subject?.kind === 'member' && { endpoint: subject.endpoint }),
	}));
	return {
		differences,
		sides: findSides(facts, differences),
		unhashed: failedReplies(facts.hashes).map(reply => `${labelOf(reply)}: ${reply.silence.message}`),
		missingKeys: [],
	};
}

function findSides({ statuses, hashes }: ComparedFacts, differences: readonly Difference[]): Side[] {
	const voters = answersOf(statuses).filter(({ answer }) => !answer.isLearner);
	const groups = Map.groupBy(voters, ({ endpoint }) => {
		const named = differences.filter(each => each.endpoint === endpoint);
		const hash = answersOf(hashes).find(reply => reply.endpoint === endpoint)?.answer;
		if (named.some(({ about }) => about === 'identity') || (named.length > 0 && !hash)) {
			return endpoint;
		}
		if (hashes.length === 0) {
			return 'not asked for a hash';
		}
		return hash && `${describeHash(hash)} ${named.length > 0 ? 'outvoted' : ''}`;
	});
	groups.delete(undefined);
	// Hashes end at a common revision, so they can be equal although the members differ after it.
	const isHidden = groups.size === 1 && differences.length > 0;
	const sides = isHidden ? voters.map(voter => [voter]) : [...groups.values()];
	return sides.sort((a, b) => countMembers(b) - countMembers(a));
}

function describeHash({ hash, hashRevision, compactRevision }: DataHash): string {
	return `${hash} at ${hashRevision} since ${compactRevision}`;
}
