import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { watchOf } from '../../../etcd/analysis/counters.ts';
import { findStalls } from '../../../etcd/analysis/history/disk-stalls.ts';
import { backendCommit, stallMs, timeSpentOn, verySlowMs, walFsync } from '../../../etcd/analysis/latency.ts';
import { requestsByResource } from '../../../etcd/analysis/load-by-resource.ts';
import { findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { isWalStalled } from '../../../etcd/analysis/stall.ts';
import {
	delaySymptoms,
	electionSymptoms,
	followingFrom,
	leads,
	outageSymptoms,
} from '../../../etcd/analysis/symptoms.ts';
import { estimateVoters } from '../../../etcd/analysis/whole-cluster.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { formatDuration } from '../../../base/duration.ts';
import { cause } from '../../../engine/cause.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Facts, MetricsWindow } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import { slowDiskSymptoms } from '../../../model/symptom-checks.ts';
import { checkCpu, findWhatPauses } from '../../../etcd/steps/disk-steps.ts';
import { moveLeaderFrom, onHostOf } from '../../../etcd/steps/slowness-steps.ts';

const whileSlow: readonly CheckId[] = [
	...slowDiskSymptoms,
	...delaySymptoms,
	'etcd/slow-snapshot',
	'etcd/slow-compaction',
];

/** A write needs two syncs in a row, so from here it takes longer than the default election timeout. */
const severeMs = 500;

/** In an idle cluster, a shorter delay can be a single outlier. */
const severeTotalMs = 2000;

/** Below this mean, most syncs are within the limit of the etcd FAQ. A busy CPU also delays some. */
const usualMs = 10;

interface Disk {
	readonly reply: Answered<MetricsWindow>;
	readonly grade: 'hangs' | 'stalls' | 'writes' | 'commits' | 'slow';
	/** For a disk that stalls, the length of a stall. */
	readonly meanMs: number;
	readonly sign: Finding;
	/** Else the figures are those since the start, which do not say that clients wait now. */
	readonly isInWindow: boolean;
}

type DiskFacts = Pick<Facts, 'metrics' | 'statuses'> & Partial<Pick<Facts, 'now' | 'alarms' | 'serializableReads'>>;

/**
 * The disk of a member is slow, stalls again and again, or hangs. Every write waits for the WAL of a majority, so a slow follower delays only its
 * own clients until another member fails.
 */
export default cause({
	id: 'etcd/slow-disk',
	title: 'Disk is slow',
	needs: ['metrics', 'statuses'],
	uses: ['now', 'apiServerMetrics', 'alarms', 'serializableReads', 'memberLists'],
	explains: [...new Set([...whileSlow, ...outageSymptoms])],
	*find(facts, findings) {
		const disks = answersOf(facts.metrics).flatMap(reply => diskOf(reply, facts, findings) ?? []);
		const severe = disks.filter(({ grade }) => grade !== 'slow');
		const mild = disks.filter(({ grade }) => grade === 'slow');
		const outlier = mild.filter(disk => isOutlier(disk, facts));
		const groups = [...Map.groupBy(severe, ({ grade }) => grade).values(), outlier.length > 0 ? outlier : mild];
		for (const group of groups) {
			const [first] = group;
			if (!first) {
				continue;
			}
			const isSevere = first.grade !== 'slow';
			const replies = group.map(({ reply }) => reply);
			const isLeader = replies.some(reply => leads(reply, facts));
			const possible = isSevere ? findings : findings.filter(({ check }) => whileSlow.includes(check));
			const canMove = isLeader && first.grade !== 'hangs' && (isSevere ? severe : outlier).length === 1;
			const isLost = isSevere && (severe.length > 1 || estimateVoters(facts) === 1) && findings.some(isQuorumLost);
			const isWeak = outlier.length === 0 && group.every(isSlowAtTimes);
			// While the leader stalls, a follower can have nothing to sync.
			const count = answersOf(facts.metrics).length;
			const isShared = first.grade === 'stalls' && group.length > Math.max(1, count / 2);
			const failingReads = replies
				.flatMap(reply => findingsOfMember(possible, reply))
				.filter(({ check }) => check === 'etcd/read-fails');
			const explains = followingFrom(possible, isSevere ? replies : mild.map(({ reply }) => reply), facts);
			const isPresent =
				group.some(({ isInWindow }) => isInWindow) || explains.some(({ severity }) => severity === 'error');
			yield {
				isFallback: isWeak,
				// A process that waits for a CPU also measures some syncs as slow.
				...(isWeak && { followsFrom: other => other.proposed.leadsTo?.includes('etcd/member-starved') === true }),
				about: namesOf(group.map(({ reply }) => nameOf(reply))),
				because: becauseOf(first, group, isLeader, outlier.includes(first)),
				evidence: [
					...group.map(({ sign }) => sign.message),
					...(isShared
						? [
								t(
									'{0} of {1} members are affected, so they probably share their storage or their host.',
									group.length,
									count,
								),
							]
						: []),
					...failingReads.map(({ message }) => message),
					...requestsByResource(facts.apiServerMetrics),
				],
				action: [
					...(canMove ? moveLeaderFrom(replies, facts) : []),
					...(isWeak ? [checkCpu(replies)] : []),
					...(first.grade === 'stalls' ? [findWhatPauses(replies, isShared)] : []),
					repair(first, group, facts),
				],
				impact: isLost ? 'outage' : isSevere && isPresent ? 'workloads' : 'load',
				anchor: etcdFlagAnchor(['data-dir', 'wal-dir'], {}),
				explains,
			};
		}
	},
});

function isQuorumLost({ check }: Finding): boolean {
	return check === 'etcd/quorum-lost';
}

/** A short window has too few syncs to compare percentiles, so a mean ten times that of all others also counts. */
function isOutlier({ reply, sign, meanMs }: Disk, { metrics }: DiskFacts): boolean {
	const others = answersOf(metrics).filter(({ memberId }) => memberId !== reply.memberId);
	const means = others.map(other => timeSpentOn(other, walFsync).meanMs);
	const isFarSlower = meanMs >= usualMs && means.length > 0 && means.every(ms => ms > 0 && 10 * ms < meanMs);
	return sign.check === 'etcd/one-slow-disk' || isFarSlower;
}

function isSlowAtTimes({ grade, meanMs, sign }: Disk): boolean {
	const isMild = grade === 'slow' && sign.check === 'etcd/slow-wal-fsync' && sign.severity !== 'error';
	return isMild && meanMs > 0 && meanMs < usualMs;
}

function diskOf(reply: Answered<MetricsWindow>, facts: DiskFacts, findings: readonly Finding[]): Disk | undefined {
	const own = findingsOfMember(findings, reply);
	const find = (id: CheckId): Finding | undefined => own.find(({ check }) => check === id);
	const [outlier, wal, commit] = [
		find('etcd/one-slow-disk'),
		find('etcd/slow-wal-fsync'),
		find('etcd/slow-backend-commit'),
	];
	const isInWindow = watchOf(reply) !== undefined;
	if (wal && isWalStalled(reply, { alarms: [], serializableReads: [], ...facts })) {
		return { reply, grade: 'hangs', meanMs: 0, sign: wal, isInWindow };
	}
	const [syncs, commits] = [timeSpentOn(reply, walFsync), timeSpentOn(reply, backendCommit)];
	const isSevere = ({ meanMs, totalMs }: typeof syncs) => meanMs >= severeMs && totalMs >= severeTotalMs;
	const stalls = wal && findStalls(reply, walFsync, stallMs, facts.now ?? 0);
	const hasElections = findings.some(({ check }) => electionSymptoms.includes(check));
	if (wal && stalls && (stalls.isFrequent || (hasElections && stalls.inWindow > 0))) {
		return { reply, grade: 'stalls', meanMs: stalls.longestMs, sign: wal, isInWindow: stalls.inWindow > 0 };
	}
	if (wal && isSevere(syncs)) {
		return { reply, grade: 'writes', meanMs: syncs.meanMs, sign: wal, isInWindow };
	}
	// A commit consists of two syncs.
	if (commit && isSevere({ ...commits, meanMs: commits.meanMs / 2 })) {
		return { reply, grade: 'commits', meanMs: commits.meanMs, sign: commit, isInWindow };
	}
	const sign = outlier ?? wal ?? (commits.meanMs >= verySlowMs ? commit : undefined);
	return sign && { reply, grade: 'slow', meanMs: syncs.meanMs, sign, isInWindow };
}

function becauseOf({ grade, reply }: Disk, group: readonly Disk[], isLeader: boolean, isAlone: boolean): string {
	const names = namesOf(group.map(each => nameOf(each.reply)));
	const isOne = group.length === 1;
	const time = formatDuration(Math.min(...group.map(({ meanMs }) => meanMs)));
	const window = formatDuration(reply.answer.windowMs);
	switch (grade) {
		case 'hangs':
			return isOne
				? t('the disk of {0} has not completed a write in {1}', names, window)
				: t('the disks of {0} have not completed a write in {1}', names, window);
		case 'stalls':
			return isOne
				? t('the disk of {0} stalls for more than {1} at a time', names, time)
				: t('the disks of {0} stall for more than {1} at a time', names, time);
		case 'writes':
			return isOne
				? t('the disk of {0} takes {1} per write', names, time)
				: t('the disks of {0} take {1} per write', names, time);
		case 'commits':
			return isOne
				? t('the disk of {0} takes {1} per database commit', names, time)
				: t('the disks of {0} take {1} per database commit', names, time);
		case 'slow':
			if (!isAlone) {
				return isOne ? t('the disk of {0} is slow', names) : t('the disks of {0} are slow', names);
			}
			return isLeader
				? t('the disk of the leader {0} is much slower than the others', names)
				: t('the disk of {0} is much slower than the others', names);
	}
}

function repair({ grade }: Disk, group: readonly Disk[], { statuses }: DiskFacts): Step {
	const members = group.map(({ reply }) => stepMember(reply));
	if (grade === 'hangs') {
		const text = t(
			'Check the volume of the data directory for I/O errors and a lost connection to its storage. etcd continues when the disk responds; a restart does not help.',
		);
		const replies = group.map(({ reply }) => reply);
		return { ...onHostOf(replies, text, ['dmesg', '--level=err,warn', '--ctime']), members, effect: 'restores' };
	}
	const text = t('Check which other processes use the disk (`iostat -x 1`), and move etcd to a dedicated SSD.');
	const isSilent = statuses.some(each => isDown(each) && members.some(({ endpoint }) => endpoint === each.endpoint));
	const lead = t('Check which other processes use the disk, and move etcd to a dedicated SSD.');
	const step = manual(text, { intent: { to: 'use-shell', lead } });
	return isSilent && grade !== 'slow' ? { ...step, members, effect: 'restores' } : step;
}
