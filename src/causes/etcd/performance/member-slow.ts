import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findCpuShortage } from '../../../etcd/analysis/load/cpu.ts';
import {
	has,
	hasFastDisk,
	isStarved,
	readMs,
	seemsFar,
	waitsForPeers,
	type LatencyFacts,
} from '../../../etcd/analysis/load/delays.ts';
import { findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hasPaused } from '../../../etcd/analysis/pauses.ts';
import { delaySymptoms, followingFrom, leads, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import type { Impact } from '../../../model/cause.ts';
import type { Facts, From } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf } from '../../../model/reply.ts';
import { checkNetwork, giveCpu } from '../../../etcd/steps/slowness-steps.ts';

const needs = ['statuses', 'metrics', 'serializableReads', 'linearizableReads'] as const;
const explains = [...new Set([...delaySymptoms, ...outageSymptoms])].filter(id => id !== 'etcd/member-unreachable');

/** A busy but sound host stays below this. Quorum default. */
const urgentMs = 2000;

/**
 * A member is late with everything, also with requests that need no disk and no peer. Its process is throttled, swapped
 * out or paused.
 */
const memberStarved = manualCause({
	id: 'etcd/member-starved',
	title: 'etcd process is running too slowly',
	needs,
	uses: ['pauses', 'hosts'],
	explains,
	isFallback: true,
	*find(facts, findings) {
		const members = answersOf(facts.statuses);
		const { needCpu } = findSlowReads(facts, findings, members);
		const isLate = (member: From) =>
			hasFastDisk(member, facts) !== false &&
			(needCpu.includes(member) || has(member, findings, 'etcd/slow-read') || seemsFar(member, facts, findings));
		const starved = members.filter(
			member => isStarved(member, facts, findings) || (isLate(member) && findCpuShortage(member, facts)),
		);
		const [first] = starved;
		if (first) {
			const names = namesOf(starved.map(nameOf));
			yield {
				about: names,
				because: t('the etcd process on {0} is short of CPU or is paused', names),
				evidence: [...messagesOf(starved, findings), ...starved.flatMap(each => findCpuShortage(each, facts) ?? [])],
				action: giveCpu(starved, facts),
				impact: impactOf(starved, facts, findings),
				anchor: etcdFlagAnchor(['name'], first),
				explains: followingFrom(findings, starved, facts),
			};
		}
	},
});

/**
 * Linearizable reads are slow or fail, but serializable ones are fast. They differ by a round trip to the leader, and from
 * there to a majority.
 */
const slowNetwork = manualCause({
	id: 'etcd/slow-network',
	title: 'Network between members is slow or losing packets',
	needs,
	uses: ['pauses', 'memberLists'],
	explains,
	isFallback: true,
	*find(facts, findings) {
		const members = answersOf(facts.statuses);
		const isSound = (member: From) =>
			hasFastDisk(member, facts) && !hasPaused(member, facts) && !isStarved(member, facts, findings);
		const leader = members.find(member => leads(member, facts));
		if (!leader || !isSound(leader)) {
			return;
		}
		const { waiting, isAll, ends, tookMs, needCpu } = findSlowReads(facts, findings, members.filter(isSound));
		const [first] = waiting;
		// The leader may also wait for the disk or the process of a follower. The read of a follower includes that wait.
		const isFast = (member: From) =>
			Number.isFinite(tookMs) &&
			2 * (readMs(facts.linearizableReads, member) ?? Infinity) < (readMs(facts.linearizableReads, leader) ?? 0);
		if (!first || ends.length < 2 || (isAll && members.some(member => !isSound(member) || isFast(member)))) {
			return;
		}
		const names = namesOf(ends.map(nameOf));
		yield {
			because: Number.isFinite(tookMs)
				? t('the network between {0} is so slow that a read takes {1}', names, formatDuration(tookMs))
				: t('the network between {0} is so slow that reads time out', names),
			evidence: [...messagesOf(waiting, findings), t('The disks and the serializable reads of {0} are fast.', names)],
			action: [checkNetwork(ends, facts)],
			reliesOn: { oneLife: ends, enoughCpu: needCpu },
			impact: impactOf(waiting, facts, findings),
			anchor: etcdFlagAnchor(['initial-advertise-peer-urls'], first),
			explains: followingFrom(findings, waiting, facts),
		};
	},
});

export default [memberStarved, slowNetwork];

/** The members whose reads wait for their peers, and all members that take part in those reads. */
function findSlowReads(facts: LatencyFacts, findings: readonly Finding[], among: readonly From[]) {
	const members = answersOf(facts.statuses);
	const leader: From[] = members.filter(member => leads(member, facts)).slice(0, 1);
	const waiting = among.filter(member => waitsForPeers(member, facts, findings));
	const isAll = waiting.some(member => leader.includes(member));
	const ends = isAll ? members : [...waiting, ...leader];
	const tookMs = Math.max(...waiting.map(member => readMs(facts.linearizableReads, member) ?? Infinity));
	// A wait for a CPU that is too short to count as a pause cannot explain more.
	return { waiting, isAll, ends, tookMs, needCpu: waiting.length > 0 && tookMs < urgentMs ? ends : [] };
}

function messagesOf(members: readonly From[], findings: readonly Finding[]): string[] {
	const signs = findings.filter(({ check }) =>
		['etcd/slow-read', 'etcd/read-fails', 'etcd/heartbeats-late', 'etcd/member-lagging'].includes(check),
	);
	return members.flatMap(member => findingsOfMember(signs, member).slice(0, 1)).map(({ message }) => message);
}

export function impactOf(
	members: readonly From[],
	facts: Pick<Facts, 'linearizableReads'>,
	findings: readonly Finding[],
): Impact {
	const isUrgent = (member: From) =>
		has(member, findings, 'etcd/read-fails', 'etcd/member-unreachable') ||
		(readMs(facts.linearizableReads, member) ?? 0) >= urgentMs;
	return members.some(isUrgent) ? 'workloads' : 'load';
}
