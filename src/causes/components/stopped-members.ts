import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { listEtcdAt } from '../../engine/component.ts';
import { isPortClosed } from '../../etcd/analysis/quorum.ts';
import type { ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { failedReplies } from '../../model/reply.ts';
import { currentGroups, reasonsOf } from '../../logs/log-reasons.ts';
import { findUnreachablePeers } from '../../logs/peers/unreachable-peers.ts';
import { lacksQuorum } from '../../logs/log-findings.ts';

/** Whether this is the log of a member whose last run ended with an error. */
export function hasStopped(log: LogDigest): boolean {
	return (
		log.program === 'etcd' &&
		!log.isRunning &&
		(log.ending === 'error' || currentGroups(log).some(({ isFatal }) => isFatal))
	);
}

/** Whether a member has ended for a reason in itself. */
export function hasOwnExit(log: LogDigest): boolean {
	return hasStopped(log) && reasonsOf(log).some(({ reason }) => reason.layer === 'setup' && !reason.isSymptom);
}

function findStoppedAt(address: string, logs: readonly LogDigest[]): LogDigest[] {
	return logs.filter(log => log.addresses?.includes(address) && hasStopped(log));
}

/** The addresses of all peers that this member misses. Empty if one of them may run: only a closed port follows from an exit. */
export function findStoppedPeers(log: LogDigest, logs: readonly LogDigest[]): string[] {
	const peers = findUnreachablePeers(log, { logs });
	const areStopped = peers.every(
		({ address, why }) => why === 'connection refused' && findStoppedAt(address, logs).length > 0,
	);
	return areStopped ? peers.map(({ address }) => address) : [];
}

/** Adds to the cause of a member's exit what etcdctl and the other members have seen of it. */
export function withEffectsOfExit(
	proposed: Proposed<ManualStep>,
	log: LogDigest,
	{ logs = [], statuses = [] }: Partial<Facts>,
	findings: readonly Finding[],
): Proposed<ManualStep> {
	if (!hasStopped(log)) {
		return proposed;
	}
	const closed = failedReplies(statuses)
		.filter(isPortClosed)
		.map(({ endpoint }) => endpoint)
		.filter(endpoint => log.addresses?.includes(endpoint.replace(/^\w+:\/\//, '')));
	const refused = findings.filter(({ subject }) => subject.kind === 'member' && closed.includes(subject.endpoint));
	const isQuorumLost = logs.some(
		other =>
			!hasStopped(other) &&
			lacksQuorum(other) &&
			findStoppedPeers(other, logs).some(each => log.addresses?.includes(each)),
	);
	return {
		...proposed,
		explains: [...(proposed.explains ?? []), ...refused],
		breaks: [{ program: 'etcd' }, ...listEtcdAt(log.addresses ?? [])],
		leadsTo: ['etcd/member-down'],
		...(isQuorumLost && {
			impact: 'outage',
			evidence: [
				...proposed.evidence,
				t('Another member cannot reach it and has no quorum. Keep the data of all members.'),
			],
		}),
	};
}
