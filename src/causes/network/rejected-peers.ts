import type { Proposed } from '../../engine/candidate.ts';
import { keepIps } from '../../engine/component.ts';
import { listOwnLinks, type NamingFacts } from '../../logs/peers/member-names.ts';
import type { LogReason } from '../../logs/reason.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { answersOf } from '../../model/reply.ts';

interface Logged {
	readonly log: LogDigest;
	readonly reason: LogReason;
}

const program = 'etcd-peer-tls';

/** Whether a member logs why it does not accept the certificate of a peer. */
export function rejectsPeer(line: string): boolean {
	return line.includes('rejected connection on peer') && /x509|does not match|authentication failed/.test(line);
}

/** A member learns only that its certificate was rejected, and by which host. That one logs why, and loses its peers by that. */
export function relateRejection(
	{ reason, log }: Logged,
	all: readonly Logged[],
	facts: NamingFacts,
): Pick<Proposed, 'breaks' | 'misses'> {
	if (reason.id === 'etcd-peer-certificate-rejected') {
		// A member without a known address can be on any host.
		const areLocated = all.every(other => !rejectsPeer(other.reason.line) || listIps(other.log, facts).length > 0);
		const [node] = areLocated ? keepIps(/(?<=remote-addr="?)[^"\s]+/.exec(reason.line) ?? []) : [];
		return { misses: [{ program, node }] };
	}
	return rejectsPeer(reason.line)
		? { breaks: [{ program }, ...listIps(log, facts).map(node => ({ program, node })), ...listOwnLinks(log)] }
		: {};
}

function listIps(
	{ memberId, addresses = [], hasSeveralWriters }: LogDigest,
	{ memberLists = [] }: NamingFacts,
): string[] {
	const listed = answersOf(memberLists)
		.flatMap(({ answer }) => answer.members.filter(({ id }) => id === memberId))
		.flatMap(({ peerUrls }) => peerUrls.map(url => URL.parse(url)?.host ?? ''));
	return hasSeveralWriters ? [] : keepIps([...addresses, ...listed]);
}
