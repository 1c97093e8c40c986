import { isLoopback } from '../../base/hosts.ts';
import type { From } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { noQuorumSymptoms } from '../../model/symptom-checks.ts';

/** The name of a member, or the host and port of an endpoint whose member is not known. */
export function nameOf({ memberName, endpoint }: Pick<From, 'memberName' | 'endpoint'>): string {
	return memberName || endpoint.replace(/^https?:\/\//, '');
}

/** A step is done on a host. A port stays only where it can tell several members of one host apart. */
export function nameInStep(member: Pick<From, 'memberName' | 'endpoint'>): string {
	const name = nameOf(member);
	return member.memberName || isLoopback(member.endpoint) ? name : name.replace(/:23(?:79|80)$/, '');
}

/** Findings about one of these members or about the whole cluster. Members are matched by ID or endpoint. */
export function findingsAbout(findings: readonly Finding[], members: readonly From[]): Finding[] {
	const known = new Set(members.flatMap(({ memberId, endpoint }) => [memberId, endpoint]).filter(Boolean));
	const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
	return findings.filter(
		({ check, subject, peerId }) =>
			subject.kind !== 'member' ||
			(isLost && noQuorumSymptoms.includes(check)) ||
			[subject.id, subject.endpoint, peerId].some(each => known.has(each)),
	);
}

export function findingsOfMember(findings: readonly Finding[], { memberId, endpoint }: From): Finding[] {
	return findings.filter(
		({ subject }) =>
			subject.kind === 'member' &&
			(subject.endpoint === endpoint || (memberId !== undefined && subject.id === memberId)),
	);
}

/** Whether a finding is about this very endpoint. A member can respond at several. */
export function isAtEndpoint({ subject }: Finding, { endpoint }: From): boolean {
	return subject.kind === 'member' && subject.endpoint === endpoint;
}

/** All findings, except that another member does not respond, which is a fault of its own. */
export function exceptOthersDown(findings: readonly Finding[], members: readonly From[]): Finding[] {
	const own = findingsAbout(findings, members);
	return findings.filter(finding => finding.check !== 'etcd/member-unreachable' || own.includes(finding));
}
