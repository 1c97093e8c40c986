import { t } from '../../base/localize.ts';
import { manual, type Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { findAwaitedVoters, findOtherLearners, planNeeds } from '../analysis/plan-needs.ts';
import { votersOf } from '../analysis/quorum.ts';
import { listedMember } from '../analysis/votes.ts';
import { names } from './steps.ts';

type Known = Pick<Facts, 'statuses' | 'memberLists'> & Partial<Facts>;

/** Before each step that names a plan which would refuse now, says what must come first. */
export function preparePlans(steps: readonly Step[], given: Partial<Facts>): Step[] {
	const facts = { statuses: [], memberLists: [], ...given };
	const missing = findMissing(facts);
	const prepared: Step[] = [];
	const add = (step: Step): void => {
		const { kind, effect, members = [], results = [] } = step;
		prepared.push(step);
		const removed = results.flatMap(result => (result.kind === 'removed' ? (result.of ?? []) : []));
		const back = effect === 'restores' || effect === 'interrupts' || kind === 'wait' ? members : [];
		[...removed, ...back.map(({ id }) => id)].forEach(id => missing.delete(id));
	};
	for (const step of steps) {
		const all = listCommands(step).flatMap(words => findFirstSteps(words, step.members?.[0]?.id, missing, facts));
		const first = [...new Map(all.map(each => [each.text, each])).values()];
		// A manual step can have a condition, and then so has what comes before it.
		if (step.kind === 'manual') {
			add({ ...step, text: [...first, step].map(({ text }) => text).join(' ') });
		} else {
			[...first, step].forEach(add);
		}
	}
	return prepared;
}

/** The same for the remedy of a finding. `memberId` is its subject. */
export function prepareRemedy(remedy: string, memberId: string | undefined, facts: Partial<Facts>): string {
	if (!remedy.includes('`quorum ')) {
		return remedy;
	}
	const members = memberId === undefined ? [] : [{ id: memberId, name: '', endpoint: '' }];
	const [prepared] = preparePlans([manual(remedy, { members })], facts);
	return prepared?.text ?? remedy;
}

/** The arguments of each command of Quorum, also of those in the text, which no translation changes. */
function listCommands({ text, calls = [], repair }: Step): string[][] {
	const own = calls.filter(({ program }) => program === 'quorum');
	return [
		// The editor opens the plan for the alarm also before there is one.
		...(repair === 'free-space' ? [['alarm', 'resolve']] : []),
		...own.map(({ args }) => args.map(word => (typeof word === 'string' ? word : word.variable))),
		...[...text.matchAll(/`quorum ([^`]+)`/g)].map(([, words = '']) => words.split(' ')),
	];
}

/** A plan also queries the members that this run did not. */
function findMissing(facts: Known): Set<string> {
	const missing = votersOf(facts).filter(({ state }) => state === 'down' || state === 'leaderless');
	return new Set(missing.map(({ member }) => member.id));
}

function findFirstSteps(
	words: readonly string[],
	stepMemberId: string | undefined,
	missing: ReadonlySet<string>,
	facts: Known,
): Step[] {
	const [command = '', verb = '', argument] = words;
	const needs = planNeeds[`${command} ${verb}`] ?? planNeeds[command];
	if (!needs) {
		return [];
	}
	const members = currentMembers(facts);
	const named = members.find(({ id }) => id === argument)?.id ?? stepMemberId;
	const memberId = command === 'member' && verb !== 'add' ? named : undefined;
	const voters = votersOf(facts).map(({ member }) => member);
	const tally = { voters, voting: voters.filter(({ id }) => !missing.has(id)) };
	const awaited = findAwaitedVoters(needs, tally, memberId).map(listedMember);
	const learners = needs.addsLearner ? findOtherLearners(members, memberId).map(listedMember) : [];
	const steps: Step[] = [];
	if (awaited.length > 0) {
		const text = t('First make sure that these voters run and have joined the cluster: {0}.', names(awaited));
		steps.push({ kind: 'wait', text, members: awaited });
	}
	for (const { name } of learners) {
		steps.push(manual(t('First wait until {0} is no longer a learner: etcd allows only one.', name)));
	}
	return steps;
}
