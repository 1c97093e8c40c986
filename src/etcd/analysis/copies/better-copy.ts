import type { Step, StepMember } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { answersOf, isOmitted } from '../../../model/reply.ts';
import { discardsData } from '../../../procedures/intent.ts';
import { findKept, type BetterCopy } from '../../../procedures/proof.ts';
import { ofCluster } from '../cluster.ts';
import { hasMoreThan, type ContentFacts } from './contents.ts';
import { isDown, votersOf } from '../quorum.ts';
import { listedMember } from '../votes.ts';

type CopyFacts = ContentFacts & Pick<Facts, 'memberLists'> & Partial<Facts>;

/**
 * Whether the members that stay after these steps have responded, and have at least the data that the steps discard.
 * `emptyFounders` names those that are known to have started a cluster without data.
 */
export function findBetterCopy(
	steps: readonly Step[],
	given: Partial<Facts>,
	emptyFounders: readonly string[] = [],
): BetterCopy {
	const facts = { statuses: [], memberLists: [], ...given };
	const kept = findKept(steps);
	const losing = steps
		.filter(discardsData)
		.flatMap(step => listAffected(step, facts))
		.filter(member => !kept?.some(({ endpoint }) => endpoint === member.endpoint));
	return kept ? findInMembers(kept, losing, facts) : findInCluster(losing, facts, emptyFounders);
}

/** A removal can name its member only in its command. */
function listAffected({ members, calls = [] }: Step, facts: CopyFacts): readonly StepMember[] {
	const words = calls.flatMap(({ args }) => args);
	const voters = votersOf(facts).map(({ member }) => listedMember(member));
	return members ?? voters.filter(({ id }) => words.includes(id));
}

/** The data of a member that does not respond can be newer than that of the one that is kept. */
function findInMembers(kept: readonly StepMember[], losing: readonly StepMember[], facts: CopyFacts): BetterCopy {
	const responds = ({ endpoint }: StepMember): boolean =>
		answersOf(facts.statuses).some(reply => reply.endpoint === endpoint);
	if (losing.some(member => hasMoreThan(member, kept, facts))) {
		return 'missing';
	}
	return kept.length > 0 && [...kept, ...losing].every(responds) ? 'known' : 'unseen';
}

/** A quorum with a leader has every acknowledged write, unless it was started with other data. */
function findInCluster(losing: readonly StepMember[], facts: CopyFacts, emptyFounders: readonly string[]): BetterCopy {
	const voters = votersOf(facts);
	if (voters.length === 0) {
		const asked = facts.statuses.filter(reply => !isOmitted(reply));
		return asked.length > 0 && asked.every(isDown) ? 'missing' : 'unseen';
	}
	const isLosing = (id: string | undefined): boolean => losing.some(member => member.id === id);
	const staying = voters.filter(({ member }) => !isLosing(member.id));
	const led = staying.filter(({ state }) => state === 'answered');
	const answers = answersOf(ofCluster(facts.statuses, facts.statuses));
	const kept = answers.filter(({ answer }) => led.some(({ member }) => member.id === answer.memberId));
	const hasStartedEmpty = led.some(({ member }) => emptyFounders.includes(member.name));
	if (hasStartedEmpty || losing.some(member => hasMoreThan(member, kept, facts))) {
		return 'missing';
	}
	const quorum = quorumOf(voters.length);
	if (led.length >= quorum) {
		return 'known';
	}
	const unasked = staying.filter(({ state }) => state === 'not-asked' || state === 'silent');
	return led.length + unasked.length >= quorum ? 'unseen' : 'missing';
}
