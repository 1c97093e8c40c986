import {
	compareDisks,
	isOfOtherCluster,
	type DiskComparison,
	type RankedDisk,
} from '../../storage/analysis/disk-comparison.ts';
import type { MemberDisk, UncommittedEntry } from '../../model/disk-facts.ts';
import { quorumOf } from '../../etcd/analysis/quorum.ts';
import { t } from '../../base/localize.ts';
import { isAssessed, type Assessed, type Assessment, type HostRank } from './assessment.ts';
import { lossesOfForce, lossesOfNewClusters, unreachedLosses } from './losses.ts';

export type Method = 'stop-new-cluster' | 'start' | 'force-new-cluster' | 'restore-snapshot';

/** A recovery option and its consequences. */
export interface Way {
	/** Besides the methods, reasons not to recover: the cluster has quorum, or only connections between members fail. */
	readonly kind: 'none-needed' | 'replace' | 'connect' | Method;
	readonly from?: string;
	readonly reasons: readonly string[];
	/** What data could be lost, the most important first and single entries last; empty if none. */
	readonly losses: readonly string[];
}

export function isRecovery(way: Way): way is Way & { readonly kind: Method } {
	return !['none-needed', 'replace', 'connect'].includes(way.kind);
}

export interface Decision {
	readonly comparison: DiskComparison;
	/** Best first; excludes hosts without files. */
	readonly ranking: readonly HostRank[];
	readonly ways: readonly Way[];
	readonly unknown: readonly string[];
	/** Entries that `--force-new-cluster` would discard, by index; some may have been acknowledged. */
	readonly discarded: readonly UncommittedEntry[];
}

type WithDisk = Assessed & { readonly disk: MemberDisk };

/** Determines the recovery options. Does no I/O and does not choose one. */
export function decide(assessments: readonly Assessment[]): Decision {
	const withDisk = assessments.filter(isAssessed).filter((each): each is WithDisk => each.disk !== undefined);
	const comparison = compareDisks(withDisk.map(({ disk }) => disk));
	const hostOf = (rank: RankedDisk) => withDisk.find(({ disk }) => disk.document === rank.document)?.host.name ?? '';
	const ranking = comparison.ranked.map(rank => ({ host: hostOf(rank), rank }));
	const sound = ranking.find(each => isUsable(each, comparison));
	const own = ranking.filter(({ rank }) => !isOfOtherCluster(rank)).map(({ host }) => host);
	const discarded = discardedBy(
		sound?.rank.committed ?? 0,
		withDisk.filter(({ host }) => own.includes(host.name)),
	);
	return {
		comparison,
		ranking,
		ways: waysOf(assessments, ranking, comparison, discarded),
		unknown: unknownOf(assessments, comparison),
		discarded,
	};
}

function waysOf(
	assessments: readonly Assessment[],
	ranking: readonly HostRank[],
	comparison: DiskComparison,
	discarded: readonly UncommittedEntry[],
): Way[] {
	const seen = assessments.filter(isAssessed);
	const newClusters = seen.filter(({ host }) =>
		ranking.some(each => each.host === host.name && isOfNewCluster(each.rank)),
	);
	const writing = newClusters.filter(isRunning);
	if (writing.length > 0) {
		// New writes to this cluster would be lost without being listed.
		return [stopOf(writing, ranking)];
	}
	const lostWrites = lossesOfNewClusters(newClusters);
	const voters = comparison.members.filter(({ isLearner }) => !isLearner).length;
	// A learner keeps its last leader without a quorum, so it counts only if no voter contradicts it.
	const isDenied = seen.some(({ hasLeader }) => hasLeader === false);
	const led = seen
		.filter(({ hasLeader }) => (hasLeader === 'learner' ? !isDenied : hasLeader))
		.map(({ host }) => host.name);
	if (led.length > 0) {
		const reason = t('etcd on {0} has a leader, so a majority of the voters is connected.', led.join(', '));
		return [{ kind: led.length >= voters ? 'none-needed' : 'replace', reasons: [reason], losses: lostWrites }];
	}
	const unreached = unreachedLosses(assessments);
	const restore: Way = {
		kind: 'restore-snapshot',
		reasons: [t('An earlier snapshot restores the state at the time when it was saved.')],
		losses: [t('All data that was written after the snapshot was saved.'), ...unreached, ...lostWrites],
	};
	const sound = ranking.filter(each => isUsable(each, comparison));
	const [best] = sound;
	if (!best) {
		return [restore];
	}
	const needed = quorumOf(voters);
	const startable = sound.filter(({ host }) => !isCut(seen, host) && !isFolder(seen, host));
	const running = startable.filter(({ host }) => seen.some(each => each.host.name === host && isRunning(each)));
	const force: Way = {
		kind: 'force-new-cluster',
		from: best.host,
		reasons: [
			t('{0} of {1} voters have usable files, {2} are required.', sound.length, voters, needed),
			t('{0} has the latest data: committed up to entry {1}.', best.host, best.rank.committed ?? 0),
		],
		losses: [
			...(comparison.hasMajority ? unreached : []),
			...(isCut(seen, best.host)
				? [t('Entries after the end of the log of {0}, which is truncated. Their number is not known.', best.host)]
				: []),
			...lossesOfForce(best, { ranking, comparison, seen, discarded }),
			...lostWrites,
		],
	};
	const start: Way = {
		kind: 'start',
		reasons: [
			t(
				'{0} of {1} voters have usable files, {2} are required. If you start them together, they have quorum.',
				startable.length,
				voters,
				needed,
			),
		],
		losses: [...unreached, ...lostWrites],
	};
	const isAsked = seen.some(each => each.hasLeader !== undefined);
	const connect: Way = {
		kind: 'connect',
		reasons: [
			t('{0} of {1} voters run with usable data, {2} are required.', running.length, voters, needed),
			isAsked
				? t('None of them has a leader. Check the connections between them.')
				: t('Could not check whether they have a leader: this requires curl or wget on the hosts.'),
		],
		losses: [],
	};
	const whole = running.length >= needed ? [connect] : startable.length >= needed ? [start] : [];
	return [...whole, force, restore];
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
			t('If you rebuilt the cluster on purpose, remove the hosts with the old data from the hosts file instead.'),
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

/** The member would vote although it has lost committed entries. */
function isCut(seen: readonly Assessed[], name: string): boolean {
	return seen.some(({ host, disk }) => host.name === name && disk?.damages.kept.some(damage => damage.isCut));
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

function unknownOf(assessments: readonly Assessment[], { hasMajority, members }: DiskComparison): string[] {
	return [
		...assessments.flatMap(each =>
			isAssessed(each)
				? [
						...(each.unread === undefined
							? []
							: [t('{0}: the files could not be read: {1}', each.host.name, each.unread)]),
					]
				: [t('{0}: {1}', each.host.name, each.unreachable)],
		),
		...(members.length > 0 && !hasMajority
			? [t('The files of a minority do not show which writes the other members acknowledged.')]
			: []),
	];
}
