import type { CheckId } from '../../model/check-ids.ts';
import type { Facts, From } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { findingsAbout } from './names.ts';

/** Checks with findings when a voter does not respond or is disconnected from its peers. */
export const outageSymptoms: readonly CheckId[] = [
	'etcd/member-unreachable',
	'etcd/quorum-lost',
	'etcd/quorum-at-risk',
	'etcd/no-leader',
	'etcd/read-fails',
	'etcd/health-failing',
	'etcd/health-check-failures',
	'etcd/leader-disagreement',
	'etcd/leader-changes',
	'etcd/term-growing',
	'etcd/peer-inactive',
	'etcd/peer-failures',
	'etcd/snapshot-transfer-failing',
	'etcd/heartbeats-late',
	'etcd/member-lagging',
	'etcd/proposals-failing',
	'etcd/proposals-pending',
	'etcd/read-indexes-failing',
	'etcd/requests-failing',
	'etcd/slow-read',
	'etcd/slow-requests',
];

export const electionSigns: readonly CheckId[] = [
	'etcd/leader-changes',
	'etcd/term-growing',
	'etcd/leader-disagreement',
];

/** Checks with findings when a member is slow, but still works. */
export const delaySymptoms: readonly CheckId[] = [
	'etcd/slow-apply',
	'etcd/slow-read',
	'etcd/slow-requests',
	'etcd/read-indexes-failing',
	'etcd/applied-behind-committed',
	'etcd/heartbeats-late',
	'etcd/leader-changes',
	'etcd/member-lagging',
	'etcd/proposals-pending',
	'etcd/slow-peer-round-trip',
];

/** Checks with findings about every member that waits for the leader or for a majority. */
const whileWaiting: readonly CheckId[] = [
	'etcd/no-leader',
	'etcd/read-fails',
	'etcd/health-failing',
	'etcd/health-check-failures',
	'etcd/proposals-failing',
	'etcd/proposals-pending',
	'etcd/read-indexes-failing',
	'etcd/requests-failing',
	'etcd/slow-read',
	'etcd/slow-requests',
];

/** Also true of a former leader that has not noticed the election. */
export function leads({ endpoint }: From, { statuses }: Pick<Facts, 'statuses'>): boolean {
	return answersOf(statuses).some(
		reply => reply.endpoint === endpoint && reply.answer.leaderId === reply.answer.memberId,
	);
}

/** What follows if these members are slow: their own findings, and those of all members that must wait for them. */
export function followingFrom(
	findings: readonly Finding[],
	slow: readonly From[],
	facts: Pick<Facts, 'statuses'>,
): Finding[] {
	const others = answersOf(facts.statuses).filter(({ endpoint }) => slow.every(each => each.endpoint !== endpoint));
	const isNeeded =
		findings.some(({ check }) => electionSigns.includes(check)) ||
		others.length <= facts.statuses.length / 2 ||
		slow.some(member => leads(member, facts)) ||
		!others.some(member => leads(member, facts));
	const own = new Set(findingsAbout(findings, slow));
	return findings.filter(finding => own.has(finding) || (isNeeded && whileWaiting.includes(finding.check)));
}
