import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { afterRemoval, spareVotes } from '../../etcd/analysis/quorum.ts';
import { findOtherLearners } from '../../etcd/analysis/plan-needs.ts';
import {
	hasQuorum,
	isLive,
	liveVoters,
	nameOrId,
	tally,
	voters,
	type ClusterState,
	type LiveMember,
	type MemberState,
} from '../cluster-state.ts';
import { describeDifferences } from './gate-words.ts';
import { differencesIn, findDoubt, findOutvoted, findSources, isUndecided, membersOf, withSource } from './source.ts';

/**
 * What the findings of the checks that guard plans mean for a plan.
 * - `stops`: any of them stops it.
 * - `ignores-data`: it neither chooses nor deletes a copy, so only findings about identity stop it.
 * - `needs-source`: it can cure them, or must run in an emergency. It goes on once it is decided whose data is right.
 * - `reports`: it only says what was found.
 */
type Stance = 'stops' | 'ignores-data' | 'needs-source' | 'reports';

/** By the kind of plan. Each other kind stops. */
const stances: Readonly<Record<string, Stance>> = {
	defragment: 'ignores-data',
	'downgrade-cancel': 'ignores-data',
	'downgrade-validate': 'ignores-data',
	'move-leader': 'ignores-data',
	'member-remove': 'needs-source',
	'member-replace': 'needs-source',
	'member-update': 'needs-source',
	nospace: 'needs-source',
	disarm: 'reports',
	'raise-quota': 'reports',
	'renew-certificates': 'reports',
	snapshot: 'reports',
};

/** Whether the members must calculate hashes before a plan. They must if its kind is not known yet. */
export function needsHashes(kind = ''): boolean {
	// These two copy and delete no data, but heed what is found without hashes.
	return stances[kind] !== 'ignores-data' && !['disarm', 'member-update'].includes(kind);
}

/** Whether this kind of plan goes on whatever the members have. */
export function onlyReports(kind: string): boolean {
	return stances[kind] === 'reports';
}

/** The arguments of a command of Quorum, without the options for access and consent. */
export type Words = readonly string[];

export interface WayForward {
	/** For the command line, where the commands follow. The editor has a button for each. */
	readonly text: string;
	readonly commands: readonly Words[];
	/** The members of which the user can name one as the source, so that the same plan goes on. */
	readonly sources?: readonly LiveMember[];
	/** Only the files on the hosts can decide, or give the data of a member that does not vote. */
	readonly comparesHosts?: boolean;
}

/** Each front end adds the way forward in its own form. */
export class GateRefusal extends ExpectedError {
	readonly way: WayForward;

	constructor(sentences: readonly string[], way: WayForward) {
		super([...sentences, t('No changes were made.')].join('\n'), { next: 'diagnose' });
		this.way = way;
	}
}

/**
 * The one gate before every plan for a running cluster. Returns what the plan must say about the cluster, or throws
 * `GateRefusal`. `command` is that of the plan, if it takes `--from`, and `leaving` the member that it removes.
 */
export function passGate(state: ClusterState, kind: string, command?: Words, leaving?: MemberState): string[] {
	const stance = stances[kind] ?? 'stops';
	const seen = describeDifferences(state);
	const counts = differencesIn(state).some(({ about }) => stance !== 'ignores-data' || about === 'identity');
	if (!counts || stance === 'reports') {
		return seen;
	}
	if (isUndecided(state)) {
		throw new GateRefusal(seen, chooseSource(state, command, leaving));
	}
	if (stance !== 'needs-source' && findOutvoted(state).length > 0) {
		throw new GateRefusal(seen, cure(state));
	}
	const kept = findSources(state).map(nameOrId);
	return stance === 'needs-source' ? [t('The plan keeps the data of {0}.', allNamesOf(kept)), ...seen] : seen;
}

/** Before a plan gives up the data of a member, or of the host of a new one. What is unknown stops only such plans. */
export function assertMayDiscard(state: ClusterState, member: MemberState | undefined, command: Words): void {
	if (member && findOutvoted(state).length > 0 && findSources(state).some(({ id }) => id === member.id)) {
		const reason = t('{0} has the data that the cluster must keep.', nameOrId(member));
		throw new GateRefusal([...describeDifferences(state), reason], cure(state));
	}
	const doubt = member?.isLearner ? undefined : findDoubt(state);
	const sources = liveVoters(state).filter(({ id }) => id !== member?.id);
	// Without another voter, the plan refuses because of the quorum.
	if (doubt !== undefined && sources.length > 0) {
		throw new GateRefusal([doubt], {
			text: t(
				'Compare the data on the hosts with `quorum recover assess --hosts FILE`. To go on with the data of one member, name it:',
			),
			commands: sources.map(source => [...command, '--from', nameOrId(source)]),
			sources,
			comparesHosts: true,
		});
	}
}

/** Without a majority, only the user can choose the copy that a snapshot saves. */
export function assertSnapshotSource(state: ClusterState): void {
	if (isUndecided(state)) {
		throw new GateRefusal(describeDifferences(state), {
			text: t('No majority decides which data is right. Save a snapshot of each side:'),
			commands: saveEachSide(state),
			sources: firstOfEachSide(state),
		});
	}
}

function firstOfEachSide(state: ClusterState): LiveMember[] {
	return [...new Set(state.comparison?.sides.flatMap(side => membersOf(state, side).slice(0, 1)))];
}

/** A process of another cluster has no name in this one. */
function saveEachSide(state: ClusterState): Words[] {
	return (state.comparison?.sides ?? []).map(side => {
		const member = membersOf(state, side).find(({ endpoint }) => side.some(reply => reply.endpoint === endpoint));
		const choice = member ? ['--member', nameOrId(member)] : ['--endpoints', side[0]?.endpoint ?? ''];
		return ['snapshot', 'save', ...choice];
	});
}

/** A plan can only keep the data of members that vote. */
function chooseSource(state: ClusterState, command: Words | undefined, leaving: MemberState | undefined): WayForward {
	const sources = firstOfEachSide(state).filter(member => liveVoters(state).includes(member));
	const isCurable = sources.length > 0 && sources.every(({ id }) => findOutvoted(withSource(state, id)).length > 0);
	if (!hasQuorum(state) || !isCurable) {
		return {
			text: t(
				'These endpoints are not one working cluster. If they should be, `quorum recover assess --hosts FILE` compares their data, and finds the way back to one cluster. First save a snapshot of each side:',
			),
			commands: saveEachSide(state),
			comparesHosts: true,
		};
	}
	// The plan itself cannot go on with the data of the member that it gives up, nor without its vote.
	const keepsQuorum = spareVotes(afterRemoval(tally(state), leaving?.id ?? '')) >= 0;
	const isOwn = (source: LiveMember): boolean => command !== undefined && keepsQuorum && source !== leaving;
	const absent = voters(state)
		.filter(member => !isLive(member))
		.map(nameOrId);
	const commands = sources.map(source =>
		command && isOwn(source) ? [...command, '--from', nameOrId(source)] : firstCure(withSource(state, source.id)),
	);
	const comparesHosts = sources.length < (state.comparison?.sides.length ?? 0);
	const sentences = [
		t('No majority decides which data is right.'),
		...(absent.length > 0 ? [t('If you can, start {0} first: its data can decide.', allNamesOf(absent))] : []),
		t(
			'Save a snapshot of each side with `quorum snapshot save --member NAME`, and compare them with `quorum inspect FILE diff OTHER`.',
		),
		...(comparesHosts
			? [t('To keep the data of a member that is outside the quorum, run `quorum recover assess --hosts FILE`.')]
			: []),
		t('Run a command only if its --from names a member with the right data:'),
	];
	return { text: sentences.join(' '), commands, comparesHosts, ...(sources.every(isOwn) && { sources }) };
}

function cure(state: ClusterState): WayForward {
	const names = allNamesOf(findOutvoted(state).map(nameOrId));
	const absent = findAbsent(state).map(nameOrId);
	return {
		text:
			absent.length === 0
				? t('First replace {0}, one member at a time:', names)
				: t(
						'First replace {0}. That needs {1} back in the cluster. If that is not possible, run:',
						names,
						allNamesOf(absent),
					),
		commands: [firstCure(state)],
	};
}

/** Voters that do not vote, and are not outvoted. */
function findAbsent(state: ClusterState): MemberState[] {
	const present = [...liveVoters(state), ...findOutvoted(state)];
	return voters(state).filter(member => !present.includes(member));
}

/** etcd adds a member only while all voters are connected and there is no learner. Else a removal must come first. */
function firstCure(state: ClusterState): Words {
	const source = state.members.find(({ id }) => id === state.sourceId);
	const from = source ? ['--from', nameOrId(source)] : [];
	const [outvoted] = findOutvoted(state);
	const [absent] = findAbsent(state);
	const name = outvoted ? nameOrId(outvoted) : '';
	if (absent && spareVotes(afterRemoval(tally(state), outvoted?.id ?? '')) < 0) {
		return ['member', 'remove', nameOrId(absent), ...from];
	}
	const canAdd = !absent && findOtherLearners(state.members).length === 0;
	return ['member', canAdd ? 'replace' : 'remove', name, ...from];
}
