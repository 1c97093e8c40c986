import {
	canStart,
	compareDisks,
	isOfOtherCluster,
	type DiskComparison,
	type Obstacle,
	type RankedDisk,
} from '../../storage/analysis/disk-comparison.ts';
import type { MemberDisk, UncommittedEntry } from '../../model/disk-facts.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { Member } from '../../model/facts.ts';
import { withoutRecoveryPlans } from '../../procedures/vendor.ts';
import {
	answersOf,
	copyOf,
	corruptAlarmsOf,
	isAssessed,
	type Assessed,
	type Assessment,
	type HostRank,
	type MemberAnswer,
} from './assessment.ts';
import {
	countOwnKeys,
	listOwnKeys,
	lossesOfForce,
	lossesOfNewClusters,
	lossesOfOtherClusters,
	otherDatabaseLosses,
	unreadLosses,
} from './losses.ts';
import { findDispute, findDoubts, type SourceChoice } from './choices/source-choice.ts';
import { isHostOf, membersOf } from './stored-members.ts';
import { emptyMajorityOf, unlistedOf, unreadOf, withheldText, type Unread } from './unread.ts';
import { wrongHostsOf } from './wrong-hosts.ts';
import { quorumOf } from '../../model/members.ts';

export type Method = 'stop-new-cluster' | 'start' | 'force-new-cluster' | 'restore-snapshot';

/** A recovery option and its consequences. */
export interface Way {
	/** Besides the methods, reasons not to recover: the cluster has quorum, only connections between members fail, hosts must be read first, the hosts file is wrong, or the user has to name the source. */
	readonly kind: 'none-needed' | 'replace' | 'connect' | 'read-hosts' | 'wrong-hosts' | 'choose-source' | Method;
	readonly from?: string;
	/** The user has chosen among copies that are in conflict, although one of them has a leader. */
	readonly stopsLeader?: boolean;
	readonly reasons: readonly string[];
	/** What data could be lost, the most important first and single entries last; empty if none. */
	readonly losses: readonly string[];
}

export function isRecovery(way: Way): way is Way & { readonly kind: Method } {
	return !['none-needed', 'replace', 'connect', 'read-hosts', 'wrong-hosts', 'choose-source'].includes(way.kind);
}

export interface Decision {
	readonly comparison: DiskComparison;
	/** Best first; excludes hosts without files. */
	readonly ranking: readonly HostRank[];
	readonly ways: readonly Way[];
	readonly unknown: readonly string[];
	/** Voters without an SSH host in the hosts file. They must be stopped by hand before a new cluster starts. */
	readonly unlisted: readonly Member[];
	/** Hosts and voters whose data is not known, and that the user has not declared lost. */
	readonly unread: readonly Unread[];
	/** Why `ways` lacks methods because of them, and what to do. */
	readonly withheld?: string | undefined;
	/** Set if `force-new-cluster` waits for the user to name its source. */
	readonly choice?: SourceChoice | undefined;
	/** Entries that `--force-new-cluster` would discard, by index; some may have been acknowledged. */
	readonly discarded: readonly UncommittedEntry[];
}

type WithDisk = Assessed & { readonly disk: MemberDisk };

/** Determines the recovery options. Does no I/O and does not choose one. */
export function decide(assessments: readonly Assessment[]): Decision {
	const withDisk = assessments.filter(isAssessed).filter((each): each is WithDisk => each.disk !== undefined);
	const unnamed = rankHosts(withDisk, undefined);
	const dispute = findDispute(assessments.filter(isAssessed), unnamed.ranking, unnamed.comparison);
	const source = assessments.find(({ host }) => host.isSource)?.host.name;
	const { ranking, comparison } = source === undefined ? unnamed : rankHosts(withDisk, source);
	const sound = ranking.find(each => isUsable(each, comparison));
	const own = ranking.filter(({ rank }) => !isOfOtherCluster(rank)).map(({ host }) => host);
	const discarded = discardedBy(
		sound?.rank.committed ?? 0,
		withDisk.filter(({ host }) => own.includes(host.name)),
	);
	const members = membersOf(assessments, comparison.members);
	const unknown = [...unreadOf(assessments, members), ...emptyMajorityOf(assessments, comparison.members)];
	const unread = unknown.filter(({ isLost }) => !isLost);
	const choice =
		source === undefined
			? (dispute ?? doubtChoice(sound, withDisk))
			: refusedSource(source, sound, ranking, dispute?.hosts ?? unnamed.ranking.slice(0, 1).map(({ host }) => host));
	const isDisputed = dispute !== undefined;
	const all = waysOf(assessments, { ranking, comparison, discarded, members, unknown, choice, isDisputed, source });
	const offered = all.filter(way => !isWithheld(way, all, unread));
	// Talos has no SSH.
	const elsewhere = assessments.some(each => isAssessed(each) || each.responds) ? [] : [withoutRecoveryPlans()];
	const withheld = offered.length < all.length ? [withheldText(unread), ...elsewhere].join('\n') : undefined;
	const reasons = [...unread.map(({ name, reason }) => t('{0}: {1}', name, reason)), withheld ?? ''];
	return {
		comparison,
		ranking,
		ways: offered.length > 0 ? offered : [{ kind: 'read-hosts', reasons, losses: [] }],
		unknown: describeUnknown(unknown, comparison),
		unlisted: unlistedOf(assessments, members),
		unread,
		withheld,
		choice: all.some(way => way.kind === 'choose-source' || way.kind === 'start' || way.kind === 'connect')
			? choice
			: undefined,
		discarded,
	};
}

function rankHosts(hosts: readonly WithDisk[], source: string | undefined): Pick<Decision, 'ranking' | 'comparison'> {
	const comparison = compareDisks(
		hosts.map(each => copyOf(each, each.disk)),
		hosts.find(({ host }) => host.name === source)?.disk.document,
	);
	const hostOf = (rank: RankedDisk): string =>
		hosts.find(({ disk }) => disk.document === rank.document)?.host.name ?? '';
	return { comparison, ranking: comparison.ranked.map(rank => ({ host: hostOf(rank), rank })) };
}

/** A copy with an error of a check that guards plans is used only if the user names it. */
function doubtChoice(best: HostRank | undefined, hosts: readonly WithDisk[]): SourceChoice | undefined {
	const disks = hosts.map(({ disk }) => disk);
	const source = disks.find(({ document }) => document === best?.rank.document);
	const reasons = source ? findDoubts(source, disks) : [];
	return best && reasons.length > 0 ? { hosts: [best.host], reasons } : undefined;
}

/** Undefined if the host that the user has named can be used. */
function refusedSource(
	source: string,
	best: HostRank | undefined,
	ranking: readonly HostRank[],
	offered: readonly string[],
): SourceChoice | undefined {
	const obstacles = ranking.find(({ host }) => host === source)?.rank.obstacles ?? [];
	const reason = obstacles.map(({ message }) => message).join(' ') || t('No readable database found.');
	return best?.host === source
		? undefined
		: { hosts: offered.filter(host => host !== source), reasons: [t('{0} is not used: {1}', source, reason)] };
}

/**
 * A restore waits for every host. A new cluster waits only for those that respond: hosts that are down are the usual reason for
 * it, and it lists them as a possible loss. After `connect`, it runs only if the user names it.
 */
function isWithheld({ kind }: Way, [first]: readonly Way[], unread: readonly Unread[]): boolean {
	return kind === 'restore-snapshot'
		? unread.length > 0
		: kind === 'force-new-cluster' && first?.kind !== 'connect' && unread.some(({ responds }) => responds);
}

/** A restore with its losses, whether or not it is needed. */
export function restoreWay(
	assessments: readonly Assessment[],
	{ ranking, comparison }: Pick<Decision, 'ranking' | 'comparison'>,
): Way & { readonly kind: 'restore-snapshot' } {
	const seen = assessments.filter(isAssessed);
	return {
		kind: 'restore-snapshot',
		reasons: [t('An earlier snapshot restores the state at the time when it was saved.')],
		losses: [
			t('All data that was written after the snapshot was saved.'),
			...unreadLosses(unreadOf(assessments, membersOf(assessments, comparison.members))),
			...otherDatabaseLosses(seen),
			...lossesOfNewClusters(newClustersOf(seen, ranking)),
		],
	};
}

function newClustersOf(seen: readonly Assessed[], ranking: readonly HostRank[]): Assessed[] {
	return seen.filter(({ host }) => ranking.some(each => each.host === host.name && isOfNewCluster(each.rank)));
}

interface RankedDisks extends Pick<Decision, 'ranking' | 'comparison' | 'discarded'> {
	readonly members: readonly Member[];
	readonly unknown: readonly Unread[];
	readonly choice: SourceChoice | undefined;
	/** Whether the copies are in conflict without a majority, also if the user has named the `source` since. */
	readonly isDisputed: boolean;
	readonly source: string | undefined;
}

function waysOf(assessments: readonly Assessment[], disks: RankedDisks): Way[] {
	const { ranking, choice, isDisputed, source } = disks;
	const wrong = wrongHostsOf(assessments);
	if (wrong.length > 0) {
		return [{ kind: 'wrong-hosts', reasons: wrong, losses: [] }];
	}
	const seen = assessments.filter(isAssessed);
	const writing = newClustersOf(seen, ranking).filter(isRunning);
	if (writing.length > 0) {
		// New writes to this cluster would be lost without being listed.
		return [stopOf(writing, ranking)];
	}
	const verdict = findQuorum(assessments, disks);
	if (verdict) {
		return [verdict];
	}
	const stopsLeader = ledHostsOf(seen).length > 0 || answersOf(assessments).some(({ hasLeader }) => hasLeader);
	const restore = stopsLeader ? [] : [restoreWay(assessments, disks)];
	if (choice && (isDisputed || source !== undefined)) {
		return [choiceWay(choice), ...restore];
	}
	return [...methodsOf(assessments, disks, stopsLeader), ...restore];
}

function choiceWay({ reasons }: SourceChoice): Way {
	return { kind: 'choose-source', reasons, losses: [] };
}

/** A learner keeps its last leader without a quorum, so it counts only if no voter contradicts it. */
function ledHostsOf(seen: readonly Assessed[]): string[] {
	const isDenied = seen.some(({ hasLeader }) => hasLeader === false);
	return seen.filter(({ hasLeader }) => (hasLeader === 'learner' ? !isDenied : hasLeader)).map(({ host }) => host.name);
}

/** The verdict for a cluster that has quorum. A leader whose data is disputed does not prove that. */
function findQuorum(
	assessments: readonly Assessment[],
	{ ranking, members, isDisputed }: RankedDisks,
): Way | undefined {
	const seen = assessments.filter(isAssessed);
	const lostWrites = lossesOfNewClusters(newClustersOf(seen, ranking));
	const led = ledHostsOf(seen);
	if (led.length > 0) {
		const reason = t('etcd on {0} has a leader, so a majority of the voters is connected.', led.join(', '));
		const outvoted = ranking.flatMap(({ host, rank }) =>
			rank.obstacles.filter(isOverruling).map(({ message }) => t('{0}: {1}', host, message)),
		);
		const isComplete = led.length >= members.filter(({ isLearner }) => !isLearner).length && outvoted.length === 0;
		const losses = [...lostWrites, ...listOwnKeys(seen)];
		return isDisputed
			? undefined
			: { kind: isComplete ? 'none-needed' : 'replace', reasons: [reason, ...outvoted], losses };
	}
	const read = members.filter(member => seen.some(each => each.disk && isHostOf(each, member)));
	const answer = answersOf(assessments).find(
		({ hasLeader, url }) => hasLeader && !(isDisputed && read.some(({ clientUrls }) => clientUrls.includes(url))),
	);
	return answer && ledElsewhere(answer, seen, lostWrites);
}

/** The ways that keep the data on the hosts, best first. */
function methodsOf(
	assessments: readonly Assessment[],
	{ ranking, comparison, discarded, members, unknown, choice, isDisputed, source }: RankedDisks,
	stopsLeader: boolean,
): Way[] {
	const sound = ranking.filter(each => isUsable(each, comparison));
	const [best] = sound;
	if (!best) {
		return [];
	}
	const seen = assessments.filter(isAssessed);
	const answers = answersOf(assessments);
	const unreached = unreadLosses(unknown);
	const otherWrites = listOtherWrites(seen, ranking);
	const voters = members.filter(({ isLearner }) => !isLearner).length;
	const needed = quorumOf(voters);
	const startable = listStartable(seen, { ranking, comparison });
	const running = new Set([
		...idsOf(startable.filter(({ host }) => seen.some(each => each.host.name === host && isRunning(each)))),
		...members
			.filter(member => answers.some(({ url }) => member.clientUrls.includes(url)))
			.filter(member => !seen.some(each => 'ssh' in each.host && each.disk && isHostOf(each, member)))
			.map(({ id }) => id),
	]);
	const force: Way = {
		kind: 'force-new-cluster',
		from: best.host,
		...(stopsLeader && { stopsLeader }),
		reasons: [
			t(
				'{0} of {1} {1|voter|voters} {0|has|have} usable files, {2} {2|is|are} required.',
				idsOf(sound.filter(({ rank }) => canStart(rank))).size,
				voters,
				needed,
			),
			source === undefined
				? t('{0} has the latest data: committed up to entry {1}.', best.host, best.rank.committed ?? 0)
				: t('You have named {0} as the source. It has committed up to entry {1}.', best.host, best.rank.committed ?? 0),
		],
		losses: [
			...countOwnKeys(seen),
			...(comparison.hasMajority ? unreached : []),
			...otherDatabaseLosses(seen),
			...(best.rank.onlyAlone?.some(({ kind }) => kind === 'log-cut')
				? [t('Entries after the end of the log of {0}, which is truncated. Their number is not known.', best.host)]
				: []),
			...lossesOfForce(best, { ranking, comparison, seen, discarded }),
			...otherWrites,
		],
	};
	const start: Way = {
		kind: 'start',
		reasons: [
			t(
				'{0} of {1} {1|voter|voters} {0|has|have} usable files, {2} {2|is|are} required. If you start them together, they have quorum.',
				idsOf(startable).size,
				voters,
				needed,
			),
		],
		losses: [...unreached, ...otherWrites],
	};
	const isAsked = answers.length > 0 || seen.some(each => each.hasLeader !== undefined);
	const connect: Way = {
		kind: 'connect',
		reasons: [
			t('{0} of {1} {1|voter|voters} {0|is|are} running, {2} {2|is|are} required.', running.size, voters, needed),
			isAsked
				? t('None of them has a leader. Check the connections between them.')
				: t(
						'Could not check whether they have a leader: etcd does not respond, or the hosts have neither curl nor wget.',
					),
		],
		losses: [],
	};
	if (source !== undefined) {
		return [...(running.size >= needed && !isDisputed ? [connect] : []), force];
	}
	const canStartAll = idsOf(startable).size >= needed && isSafeToStart(startable, needed, ranking, seen);
	const whole = running.size >= needed ? [connect] : canStartAll ? [start] : [];
	if (choice) {
		return whole.length > 0 ? whole : [choiceWay(choice)];
	}
	return [...whole, force];
}

/** The hosts whose member can start with its files as a voter. */
export function listStartable(
	seen: readonly Assessed[],
	{ ranking, comparison }: Pick<Decision, 'ranking' | 'comparison'>,
): HostRank[] {
	return ranking.filter(each => isUsable(each, comparison) && canStart(each.rank) && !isFolder(seen, each.host));
}

/** Writes that only a host with another history has. */
export function listOtherWrites(seen: readonly Assessed[], ranking: readonly HostRank[]): string[] {
	return [
		...lossesOfNewClusters(newClustersOf(seen, ranking)),
		...lossesOfOtherClusters(ranking),
		...listOwnKeys(seen),
	];
}

/** Whether its log lacks entries that another member knows to be committed. */
export function isOutdated({ committed = 0, behind, lastIndex = 0 }: RankedDisk): boolean {
	return behind > 0 && lastIndex < committed + behind;
}

/**
 * A running member with other data could become the leader, and so could one of a majority with old data, as after a rollback of
 * their disks. A CORRUPT alarm would block all requests.
 */
export function isSafeToStart(
	startable: readonly HostRank[],
	needed: number,
	ranking: readonly HostRank[],
	seen: readonly Assessed[],
): boolean {
	const running = seen.filter(isRunning).map(({ host }) => host.name);
	const outdated = startable.filter(({ rank }) => isOutdated(rank));
	return (
		idsOf(outdated).size < needed &&
		corruptAlarmsOf(seen).length === 0 &&
		!ranking.some(({ host, rank }) => running.includes(host) && rank.obstacles.some(isOverruling))
	);
}

function isOverruling({ kind }: Obstacle): boolean {
	return kind === 'other-data' || kind === 'other-history';
}

/** Two entries of the hosts file can be the same member. */
function idsOf(ranks: readonly HostRank[]): Set<string> {
	return new Set(ranks.map(({ host, rank }) => rank.memberId ?? host));
}

function ledElsewhere({ name, url, from }: MemberAnswer, seen: readonly Assessed[], losses: readonly string[]): Way {
	const alone = seen.filter(({ hasLeader }) => hasLeader === false).map(({ host }) => host.name);
	const reasons = [
		t('{0} has a leader ({1}, asked from {2}). A recovery would create a second cluster.', name, url, from),
	];
	if (alone.length > 0) {
		reasons.push(t('etcd on {0} has no leader: check its connections to the other members.', alone.join(', ')));
	}
	reasons.push(
		forFrontEnd({
			commandLine: t('To compare the data of all members, list each one in the hosts file.'),
			editor: t('To compare the data of all members, Quorum needs SSH access to each host.'),
		}),
	);
	return { kind: 'none-needed', reasons, losses };
}

function stopOf(writing: readonly Assessed[], ranking: readonly HostRank[]): Way {
	const revisionOf = (name: string) => ranking.find(({ host }) => host === name)?.rank.revision ?? '?';
	return {
		kind: 'stop-new-cluster',
		reasons: [
			...writing.map(({ host }) =>
				t(
					'{0} lost its data, started a new, empty cluster (revision {1}) and accepts writes. Stop etcd there now.',
					host.name,
					revisionOf(host.name),
				),
			),
			forFrontEnd({
				commandLine: t(
					'If you rebuilt the cluster on purpose, remove the hosts with the old data from the hosts file instead.',
				),
				editor: t('If you rebuilt the cluster on purpose, leave out the hosts with the old data instead.'),
			}),
		],
		losses: [],
	};
}

/** Whether a member lost its data and started a new cluster. */
export function isOfNewCluster({ obstacles }: RankedDisk): boolean {
	return obstacles.some(({ kind }) => kind === 'new-cluster');
}

function isRunning({ look }: Assessed): boolean {
	return look?.process !== undefined;
}

/** The other members reject a removed member. */
function isUsable({ rank }: HostRank, { members }: DiskComparison): boolean {
	const isOutsider = rank.memberId !== undefined && !members.some(({ id }) => id === rank.memberId);
	return rank.obstacles.length === 0 && !isOutsider;
}

function isFolder(seen: readonly Assessed[], name: string): boolean {
	return seen.some(({ host }) => host.name === name && 'folder' in host);
}

/** From every log, because the leader may have acknowledged entries that followers do not know to be committed. */
function discardedBy(kept: number, disks: readonly WithDisk[]): UncommittedEntry[] {
	const entries = disks.flatMap(({ disk }) => disk.log?.uncommitted.kept ?? []).filter(({ index }) => index > kept);
	const unique = new Map(entries.map(entry => [`${entry.index} ${entry.term}`, entry]));
	return [...unique.values()].toSorted((a, b) => a.index - b.index || a.term - b.term);
}

export function describeUnknown(unknown: readonly Unread[], { hasMajority, members }: DiskComparison): string[] {
	return [
		...unknown.map(({ name, reason }) => t('{0}: {1}', name, reason)),
		...(members.length > 0 && !hasMajority
			? [t('The files of a minority do not show which writes the other members acknowledged.')]
			: []),
	];
}
