import { t } from '../../base/localize.ts';
import { manual, onHost, type ManualStep, type Step, type StepMember, type Word } from '../../model/action.ts';
import type { Facts, Member } from '../../model/facts.ts';
import { clusterIdOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { findOtherLearners } from '../analysis/plan-needs.ts';
import { spareVotes, tallyVotes } from '../analysis/quorum.ts';
import { listedMember } from '../analysis/votes.ts';
import { dataDirWords, memberFolders, type FolderFacts } from './member-folders.ts';
import { etcdctl, hostOf, quorum, respondingVoters, stampOf, start, stop } from './steps.ts';
import { contentsAt, isMore } from '../analysis/copies/contents.ts';

export type MemberFacts = Pick<Facts, 'statuses' | 'memberLists' | 'now'> &
	Partial<Pick<Facts, 'metrics'>> &
	FolderFacts;

/** One sentence for each of these members that responded. */
export function contentsInWords(members: readonly StepMember[], facts: MemberFacts): string[] {
	return members.flatMap(({ name, endpoint }) => {
		const contents = contentsAt(endpoint, facts);
		// A table of etcdctl has no revision.
		if (!contents?.revision) {
			return [];
		}
		return contents.keys === undefined
			? t('{0} is at revision {1}.', name, contents.revision)
			: t('{0} has {1} {1|key|keys} at revision {2}.', name, contents.keys, contents.revision);
	});
}

/** Paths in the data directory on the host of the member. */
export function dataDirOf({ name }: StepMember, facts: FolderFacts) {
	return dataDirWords(name, memberFolders(name, facts).dataDir);
}

/** Reads the files of a member. `text` says what to compare them with, and when to go on. */
export function inspectData(member: StepMember, facts: MemberFacts, text: string): Step {
	const { path, hint } = dataDirOf(member, facts);
	return manual(text + hint, {
		members: [member],
		host: hostOf(member),
		calls: [onHost('quorum', 'inspect', path(''))],
		intent: { to: 'inspect', lead: text },
	});
}

/** Before a member gives up its data for that of `kept`. */
export function compareData(member: StepMember, kept: StepMember | undefined, facts: MemberFacts): Step {
	const text = t(
		'Compare the data of {0} with the cluster. Continue only if the cluster has all data that you need.',
		member.name,
	);
	return inspectData(member, facts, [text, ...contentsInWords(kept ? [kept] : [], facts)].join(' '));
}

/** The checks that a remedy names before it replaces a member, with the command that reads the files of this one. */
export function confirmOnHost(advice: readonly Step[], member: StepMember, facts: MemberFacts): Step[] {
	return advice
		.filter(({ isProof }) => isProof)
		.map(({ text }) => ({ ...inspectData(member, facts, text), isProof: true }));
}

/** The data directory itself is often a mount point, which cannot be renamed. */
export function moveDataAside(member: StepMember, facts: MemberFacts): Step {
	const { dataDir, walDir } = memberFolders(member.name, facts);
	const { path, hint } = dataDirWords(member.name, dataDir);
	const text =
		walDir === undefined
			? t('Move the data of {0} aside, and also its --wal-dir if it has one. Do not delete it.', member.name)
			: t('Move the data of {0} aside, and also the WAL files in {1}. Do not delete it.', member.name, walDir);
	return {
		kind: 'run',
		text: text + hint,
		members: [member],
		host: hostOf(member),
		calls: [onHost('mv', path('/member'), path(`/member-${stampOf(facts.now)}`))],
		intent: { to: 'prepare' },
		discardsData: true,
	};
}

/**
 * The flags with which `joining` joins `others`. Only its own name must be right, but no name may be used twice. NAME stands for
 * that of a member that has never started.
 */
export function joinFlags(joining: Pick<Member, 'name' | 'peerUrls'>, others: readonly Member[]): string[] {
	const named = others.map(({ id, name, peerUrls }) => ({
		name: name === '' || name === joining.name ? id : name,
		peerUrls,
	}));
	const own = { ...joining, name: joining.name || 'NAME' };
	const entries = [...named, own].flatMap(({ name, peerUrls }) => peerUrls.map(url => `${name}=${url}`));
	return ['--initial-cluster-state=existing', `--initial-cluster=${entries.join(',')}`];
}

export function removeByHand(member: StepMember, asked: StepMember | undefined): Step {
	return {
		kind: 'run',
		text: t('Remove {0} from the member list.', member.name),
		results: [{ kind: 'removed', of: member.id }],
		calls: [etcdctl(asked, 'member', 'remove', member.id)],
		intent: { to: 'remove' },
	};
}

/** Adds a member with an empty data directory. `others` is undefined if the member list is not known. */
export function joinByHand(
	member: StepMember,
	identity: { readonly name: Word; readonly peerUrls: Word },
	asked: StepMember | undefined,
	setFlags: readonly string[] | undefined,
): Step[] {
	const { name, peerUrls } = identity;
	const peerFlag = typeof peerUrls === 'string' ? `--peer-urls=${peerUrls}` : { ...peerUrls, before: '--peer-urls=' };
	const askName = t('Set NAME to the --name of {0}, and replace NAME in its flags below.', member.name);
	return [
		...(typeof name !== 'string' && setFlags ? [manual(askName)] : []),
		{
			kind: 'run',
			text: t(
				'Add {0} as a new member. It counts toward quorum at once. If etcd reports an unhealthy cluster, try again after 5 s.',
				member.name,
			),
			members: [member],
			...(typeof peerUrls === 'string' && { results: [{ kind: 'listed', of: peerUrls }] }),
			calls: [etcdctl(asked, 'member', 'add', name, peerFlag)],
			intent: { to: 'join' },
		},
		setFlags
			? start([member], t('Start {0}.', member.name), { setFlags })
			: start([member], t('Start {0} with the initial cluster that the last command printed.', member.name), {
					setFlags: ['--initial-cluster-state=existing'],
				}),
	];
}

export function identityOf({ name, peerUrls }: Member): { readonly name: Word; readonly peerUrls: string } {
	return { name: name || { variable: 'NAME' }, peerUrls: peerUrls.join(',') };
}

/** The voters that responded and stay. */
export function othersThan(member: StepMember, facts: MemberFacts): StepMember[] {
	return respondingVoters(facts).filter(({ id, endpoint }) => id !== member.id && endpoint !== member.endpoint);
}

/** Gives a stopped member the data of the others. */
export function replaceByHand(
	listed: Member,
	facts: MemberFacts,
	asked: StepMember | undefined,
	member = listedMember(listed),
): Step[] {
	const others = currentMembers(facts).filter(({ id }) => id !== listed.id);
	return [
		{ ...removeByHand(member, asked), needsAllVoters: true },
		moveDataAside(member, facts),
		...joinByHand(member, identityOf(listed), asked, joinFlags(listed, others)),
	];
}

/** A plan adds a member as a learner, and etcd allows only one. Its steps by hand add a voter. */
export function unlessLearner(plan: Step, member: StepMember, facts: MemberFacts): readonly Step[] {
	return findOtherLearners(currentMembers(facts), member.id).length > 0 && plan.byHand ? plan.byHand : [plan];
}

/** `byHand` does the same as the plan. */
export function replacePlan(member: StepMember, others: readonly StepMember[], byHand: readonly Step[]): Step {
	return {
		kind: 'plan',
		text: t('Replace {0}. The plan saves a snapshot, and tells you when to move its data aside.', member.name),
		members: [member],
		effect: 'interrupts',
		needsAllVoters: true,
		repair: 'replace',
		results: [{ kind: 'removed', of: member.id }],
		calls: [quorum(others, 'member', 'replace', member.id)],
		intent: { to: 'join' },
		byHand,
	};
}

/** Stops a member at once, because it serves other data than the cluster, and replaces it. */
export function stopAndReplace(listed: Member, facts: MemberFacts, beforeReplacing: readonly Step[] = []): Step[] {
	const member = listedMember(listed);
	const others = othersThan(member, facts);
	const plan = replacePlan(member, others, replaceByHand(listed, facts, others.at(-1)));
	return [
		stop([member]),
		compareData(member, others.at(-1), facts),
		...beforeReplacing,
		...unlessLearner(plan, member, facts),
	];
}

/** For a new member that was started with `--initial-cluster-state=new`. It is still listed, so it only has to start again. */
export function joinAgain(added: Member, facts: MemberFacts): Step[] {
	const member = listedMember(added);
	const others = currentMembers(facts).filter(({ id }) => id !== added.id);
	const starting = start([member], t('Replace NAME with its --name. Start the new member.'), {
		setFlags: joinFlags(added, others),
	});
	const staying = othersThan(member, facts);
	const hasQuorum = spareVotes(tallyVotes(facts)) >= 0;
	// It has accepted writes only if it responds.
	const mayHaveData = answersOf(facts.statuses).some(({ answer }) => answer.clusterId !== clusterIdOf(facts));
	return [
		stop([member]),
		...(mayHaveData || !hasQuorum ? [{ ...compareData(member, staying.at(-1), facts), isProof: true as const }] : []),
		// It has never voted, so the others have all data of the cluster even if they lack quorum without it.
		{ ...moveDataAside(member, facts), ...(!hasQuorum && { keeps: staying }) },
		{ ...starting, intent: { to: 'follow-recipe' } },
	];
}

/** Whether the member has more than `factor` times the data of each other one. Some writes pass between their responses. */
export function hasMoreData(member: StepMember, facts: MemberFacts, factor = 1.1): boolean {
	const own = contentsAt(member.endpoint, facts);
	const others = othersThan(member, facts).flatMap(({ endpoint }) => contentsAt(endpoint, facts) ?? []);
	return (
		own !== undefined &&
		others.length > 0 &&
		others.every(({ keys, revision }) => isMore(own.keys, keys, factor) || isMore(own.revision, revision, factor))
	);
}

/** Whether the member has a higher revision than the others, but is known to have no more keys than each of them. */
export function hasOnlyHigherRevision(member: StepMember, facts: MemberFacts): boolean {
	const own = contentsAt(member.endpoint, facts)?.keys;
	const others = othersThan(member, facts).map(({ endpoint }) => contentsAt(endpoint, facts)?.keys);
	return (
		own !== undefined && others.every(keys => keys !== undefined && !isMore(own, keys)) && hasMoreData(member, facts)
	);
}

/** If the responses do not show which member has the data. */
export function compareAllHosts(): ManualStep {
	return manual(
		t(
			'Stop all clients, and remove no member and no data yet. Compare the data directories of all members with `quorum recover assess --hosts hosts.json` or `quorum inspect PATH`, and recover from the one that has the data.',
		),
		{ intent: { to: 'recover', lead: t('Stop all clients, and remove no member and no data yet.') } },
	);
}
