import { t } from '../../base/localize.ts';
import { manual, onHost, type Call, type ManualStep, type Step, type StepMember } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { alarmIn } from '../analysis/alarms.ts';
import { diagnoseHosts } from './host-steps.ts';
import { dataDirOf } from './member-steps.ts';
import {
	disarmByHand,
	etcdctl,
	hostOf,
	longTimeout,
	quorum,
	respondingVoters,
	saveSnapshot,
	start,
	stop,
} from './steps.ts';
import { currentMembers, isStarted } from '../analysis/cluster.ts';
import { votersOf } from '../analysis/quorum.ts';
import { listedMember } from '../analysis/votes.ts';

type SpaceFacts = Pick<Facts, 'statuses' | 'now'> & Partial<Pick<Facts, 'memberLists' | 'metrics' | 'manifests'>>;

/** Also those that are down or were not queried: one full database raises the alarm again. The leader is last. */
export function allVoters(facts: SpaceFacts): StepMember[] {
	const responding = respondingVoters(facts);
	const others = votersOf({ memberLists: [], ...facts }).filter(
		({ member }) => isStarted(member) && responding.every(({ id }) => id !== member.id),
	);
	return [...others.map(({ member }) => listedMember(member)), ...responding];
}

export function learnersOf({ statuses, memberLists = [] }: SpaceFacts): StepMember[] {
	return currentMembers({ statuses, memberLists })
		.filter(member => member.isLearner && isStarted(member))
		.map(listedMember);
}

/** Undefined for a table of etcdctl, which has none. */
function newestRevision({ statuses }: SpaceFacts): number | undefined {
	return Math.max(0, ...answersOf(statuses).map(({ answer }) => answer.revision)) || undefined;
}

function compactionLoss(): string {
	return t('Compaction deletes all older versions of keys and all deleted keys. Watches of old revisions fail.');
}

function compactByHand(facts: SpaceFacts): Step[] {
	const voters = respondingVoters(facts);
	const revision = newestRevision(facts)?.toString();
	const compactTo = (word: string): Call => etcdctl(voters.at(-1), longTimeout, 'compaction', '--physical', word);
	const compact: Step =
		revision === undefined
			? manual(t('Compact the history. For REVISION, put in the value of "Revision" that the first command prints.'), {
					warning: compactionLoss(),
					calls: [etcdctl(voters.at(-1), 'endpoint', 'status', '--write-out=fields'), compactTo('REVISION')],
				})
			: {
					kind: 'run',
					text: t('Compact the history.'),
					warning: compactionLoss(),
					results: [{ kind: 'compacted', of: revision }],
					calls: [compactTo(revision)],
				};
	return voters[0] ? [saveSnapshot(voters[0], facts.now), compact] : [];
}

function defragmentByHand(voters: readonly StepMember[]): Step {
	return {
		kind: 'run',
		text: t('Defragment one member at a time, the leader last.'),
		members: voters,
		effect: 'interrupts',
		results: [{ kind: 'defragmented' }],
		calls: voters.map(member => etcdctl(member, longTimeout, 'defrag')),
	};
}

/** `etcdctl alarm disarm` also disarms CORRUPT, which protects clients from wrong data. */
function disarmNospaceByHand(facts: SpaceFacts): Step {
	const alarms = answersOf(facts.statuses).flatMap(({ answer }) => answer.errors.flatMap(alarmIn));
	const step = disarmByHand(respondingVoters(facts));
	return alarms.some(({ alarm }) => alarm === 'CORRUPT')
		? { ...step, warning: t('This also disarms the CORRUPT alarm. Replace the corrupt member first.') }
		: step;
}

export function disarmPlan(facts: SpaceFacts): Step {
	return {
		kind: 'plan',
		text: t('Disarm the alarm.'),
		repair: 'disarm',
		results: [{ kind: 'disarmed' }],
		calls: [quorum(respondingVoters(facts), 'alarm', 'disarm')],
		byHand: [disarmNospaceByHand(facts)],
	};
}

/** A full learner also raises the alarm, and rejects the request to defragment. */
function defragmentLearners(facts: SpaceFacts, mustCompact: boolean): Step[] {
	// etcdutl exists from 3.5 on.
	const isOld = answersOf(facts.statuses).some(({ answer }) => answer.version.startsWith('3.4.'));
	const learners = learnersOf(facts).filter(learner => mustCompact || !isDefragmented(learner, facts));
	return learners.flatMap((learner): Step[] => {
		const { path, hint } = dataDirOf(learner, facts);
		return [
			stop([learner]),
			{
				kind: 'run',
				text: t('Defragment the learner {0} while it is stopped, as the user that runs etcd.', learner.name) + hint,
				members: [learner],
				host: hostOf(learner),
				results: [{ kind: 'defragmented' }],
				calls: [onHost(isOld ? 'etcdctl' : 'etcdutl', 'defrag', '--data-dir', path(''))],
				intent: { to: 'follow-recipe' },
			},
			start([learner], t('Start {0} again with the existing data.', learner.name)),
		];
	});
}

/** False if the member does not report its sizes. */
function isDefragmented({ id }: StepMember, { statuses }: SpaceFacts): boolean {
	return answersOf(statuses).some(
		({ answer }) => answer.memberId === id && answer.dbSizeInUseBytes > 0.95 * answer.dbSizeBytes,
	);
}

/** Frees space while the alarm is active. */
export function resolveSteps(facts: SpaceFacts, mustCompact: boolean): Step[] {
	const learners = defragmentLearners(facts, mustCompact);
	if (learners.length === 0) {
		return [resolvePlan(facts, mustCompact)];
	}
	return [...(mustCompact ? compactByHand(facts) : []), ...learners, resolvePlan(facts, false)];
}

/** Frees space before there is an alarm. */
export function freeSpaceSteps(facts: SpaceFacts, mustCompact: boolean): Step[] {
	return [freeSpacePlan(facts, mustCompact), ...defragmentLearners(facts, mustCompact)];
}

function resolvePlan(facts: SpaceFacts, mustCompact: boolean): Step {
	const voters = respondingVoters(facts);
	return {
		kind: 'plan',
		text: mustCompact
			? t('Save a snapshot, compact, defragment and disarm the alarm.')
			: t('Save a snapshot, defragment and disarm the alarm.'),
		warning: mustCompact ? compactionLoss() : undefined,
		members: allVoters(facts),
		effect: 'interrupts',
		needsAllVoters: true,
		repair: 'free-space',
		results: [{ kind: 'defragmented' }, { kind: 'disarmed' }],
		calls: [quorum(voters, 'alarm', 'resolve')],
		byHand: [
			...(mustCompact ? compactByHand(facts) : []),
			defragmentByHand(allVoters(facts)),
			disarmNospaceByHand(facts),
		],
	};
}

function freeSpacePlan(facts: SpaceFacts, mustCompact: boolean): Step {
	const voters = respondingVoters(facts);
	const step: Step = {
		kind: 'plan',
		text: t('Defragment one member at a time, the leader last.'),
		members: allVoters(facts),
		effect: 'interrupts',
		needsAllVoters: true,
		repair: 'free-space',
		results: [{ kind: 'defragmented' }],
		calls: [quorum(voters, 'defrag')],
		byHand: [defragmentByHand(allVoters(facts))],
	};
	if (!mustCompact) {
		return step;
	}
	return {
		...step,
		text: t('Save a snapshot, compact and defragment.'),
		warning: compactionLoss(),
		calls: [quorum(voters, 'snapshot', 'save'), quorum(voters, 'compact'), quorum(voters, 'defrag')],
		byHand: [...compactByHand(facts), defragmentByHand(allVoters(facts))],
	};
}

export function askForSpaceAccess(): ManualStep {
	return diagnoseHosts(
		t(
			'The steps that free space need the state of all members. Diagnose again with etcdctl in the pods, or on the nodes.',
		),
	);
}
