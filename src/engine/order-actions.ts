import { t } from '../base/localize.ts';
import { memberOfVote, restoredBy, type ActionStep, type StepMember, type Vote } from '../model/action.ts';
import { quorumOf } from '../model/agreement.ts';

interface WithSteps {
	readonly steps: readonly ActionStep[];
}

/**
 * Keeps the order, except that an action that brings a voter back goes before one that interrupts another voter. Views
 * also show actions alone, so each one gets the steps and warnings that make it safe in the present state.
 */
export function orderActions<T extends WithSteps>(actions: readonly T[], votes: readonly Vote[]): T[] {
	const voting = new Set(votes.filter(({ state }) => state === 'votes').map(({ id }) => id));
	const isMissing = ({ id }: StepMember) => !voting.has(id) && votes.some(vote => vote.id === id);
	const interrupts = ({ steps }: T) => steps.some(step => interruptedBy(step).some(({ id }) => voting.has(id)));
	// Without quorum, a step that only says to keep all data must be read before any member is started.
	const hasQuorum = voting.size >= quorumOf(votes.length);
	const needsAll = ({ steps }: T) =>
		steps.some(({ needsAllVoters, isProof }) => needsAllVoters && (hasQuorum || !isProof));
	const restores = ({ steps }: T) => restoredBy(steps).some(isMissing);

	const rest = [...actions];
	const ordered: T[] = [];
	for (let [next] = rest; next; [next] = rest) {
		if (interrupts(next) || needsAll(next)) {
			const helpful = rest.filter(each => restores(each) && !interrupts(each));
			next = helpful.find(each => !needsAll(each)) ?? helpful[0] ?? next;
		}
		rest.splice(rest.indexOf(next), 1);
		ordered.push({ ...next, steps: guarded(withoutForcing(next.steps, votes), votes) });
		restoredBy(next.steps)
			.filter(isMissing)
			.forEach(({ id }) => voting.add(id));
	}
	return ordered;
}

function interruptedBy({ effect, members = [] }: ActionStep): readonly StepMember[] {
	return effect === 'interrupts' || effect === 'stops' ? members : [];
}

/** A flag that is left from a recovery takes effect at the next start. */
function withoutForcing(steps: readonly ActionStep[], votes: readonly Vote[]): readonly ActionStep[] {
	const started = steps.filter(({ kind }) => kind !== 'plan' && kind !== 'run').flatMap(step => restoredBy([step]));
	const forcing = votes.filter(({ id, isForcing }) => isForcing && started.some(member => member.id === id));
	if (forcing.length === 0) {
		return steps;
	}
	const text = t(
		'Remove `--force-new-cluster` from the configuration of {0}. A start with it removes all other members.',
		forcing.map(({ name }) => name).join(', '),
	);
	// A static pod restarts when its manifest changes.
	return [
		{
			kind: 'manual',
			text,
			members: forcing.map(memberOfVote),
			removeFlags: ['--force-new-cluster'],
			effect: 'interrupts',
		},
		...steps,
	];
}

/** Follows the steps. Before one that would lose quorum, waits for the missing voters; if none is missing, warns. */
function guarded(steps: readonly ActionStep[], votes: readonly Vote[]): ActionStep[] {
	const quorum = quorumOf(votes.length);
	const states = new Map<string, Vote['state'] | 'stopped'>(votes.map(({ id, state }) => [id, state]));
	const having = (...wanted: readonly string[]) => votes.filter(({ id }) => wanted.includes(states.get(id) ?? ''));
	const losesQuorum = ({ id }: StepMember) => {
		const possible = having('votes', 'unknown');
		const others = having('votes').filter(each => each.id !== id);
		return possible.length >= quorum && possible.some(each => each.id === id) && others.length < quorum;
	};
	const result: ActionStep[] = [];
	for (let step of steps) {
		let isWarned = false;
		const after = step.effect === 'stops' ? 'stopped' : 'votes';
		for (const member of step.effect || step.kind === 'wait' ? (step.members ?? []) : []) {
			const isAtRisk = () => interruptedBy(step).length > 0 && losesQuorum(member);
			const missing = having('down', 'unknown').filter(({ id }) => id !== member.id);
			// With one or two voters, quorum needs all of them.
			if (isAtRisk() && missing.length > 0 && votes.length > 2) {
				result.push(waitFor(missing, member));
				missing.forEach(({ id }) => states.set(id, 'votes'));
			}
			if (isAtRisk() && !isWarned) {
				isWarned = true;
				const onlyWay =
					step.effect === 'stops'
						? t('Reads and writes fail until a later step starts enough voters. There is no other way.')
						: t('Reads and writes fail during this step, because quorum needs every voter.');
				step = { ...step, warning: step.warning === undefined ? onlyWay : `${step.warning} ${onlyWay}` };
			}
			states.set(member.id, after);
		}
		result.push(step);
	}
	return result;
}

function waitFor(missing: readonly Vote[], interrupted: StepMember): ActionStep {
	return {
		kind: 'wait',
		text: t(
			'First make sure that these voters run and have joined the cluster: {0}. Without them, reads and writes fail while {1} is interrupted.',
			missing.map(({ name }) => name).join(', '),
			interrupted.name,
		),
		members: missing.map(memberOfVote),
	};
}
