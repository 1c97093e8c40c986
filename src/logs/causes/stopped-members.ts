import { t } from '../../base/localize.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import { isPortClosed } from '../../etcd/analysis/quorum.ts';
import type { ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { failedReplies } from '../../model/reply.ts';
import { currentGroups } from '../log-reasons.ts';
import { findUnreachablePeers } from '../unreachable-peers.ts';
import { findingsIn, lacksQuorum } from './log-findings.ts';

/** Whether this is the log of a member whose last run ended with an error. */
function hasStopped(log: LogDigest): boolean {
	return log.program === 'etcd' && !log.isRunning && currentGroups(log).some(({ isFatal }) => isFatal);
}

const effectsOfExit = ['etcd/member-down'];

function findStoppedAt(address: string, logs: readonly LogDigest[]): LogDigest[] {
	return logs.filter(log => log.addresses?.includes(address) && hasStopped(log));
}

/** Whether a candidate is about the exit of the member at this address. */
export function explainsExitAt(
	address: string,
	{ proposed, findings }: Candidate,
	logs: readonly LogDigest[],
): boolean {
	return (
		proposed.leadsTo === effectsOfExit && findStoppedAt(address, logs).some(log => findingsIn(log, findings).length > 0)
	);
}

/** The addresses of all peers that this member misses. Empty if one of them may run: only a closed port follows from an exit. */
function findStoppedPeers(log: LogDigest, logs: readonly LogDigest[]): string[] {
	const peers = findUnreachablePeers(log);
	const areStopped = peers.every(
		({ address, why }) => why === 'connection refused' && findStoppedAt(address, logs).length > 0,
	);
	return areStopped ? peers.map(({ address }) => address) : [];
}

/** For a cause that says only that this member misses its peers: their own logs may say why. */
export function followStoppedPeers(
	log: LogDigest,
	logs: readonly LogDigest[],
): Pick<Proposed, 'isSymptom' | 'followsFrom'> {
	const stopped = findStoppedPeers(log, logs);
	return stopped.length > 0
		? { isSymptom: true, followsFrom: other => stopped.some(address => explainsExitAt(address, other, logs)) }
		: {};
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
		leadsTo: effectsOfExit,
		...(isQuorumLost && {
			impact: 'outage',
			evidence: [...proposed.evidence, t('Another member misses it, and has no quorum. Keep the data of all members.')],
		}),
	};
}
