import { alarmIn } from '../../etcd/analysis/alarms.ts';
import { currentMembers, ofCluster } from '../../etcd/analysis/cluster.ts';
import { newestOf, sampleValue } from '../../etcd/analysis/counters.ts';
import { nameOf } from '../../etcd/analysis/names.ts';
import { isPortClosed } from '../../etcd/analysis/quorum.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import type { Facts, Reply, Status } from '../../model/facts.ts';
import type { StepMember } from '../../model/action.ts';
import type { Leader } from '../../model/course.ts';
import { findHealthReply, reportsAlarm } from '../../model/health-pages.ts';
import { conditionOf, numberOf } from '../../model/kubernetes.ts';
import { sameUrl } from '../../model/members.ts';
import { answersOf, isAnswered, isOmitted } from '../../model/reply.ts';

// Each function answers one question about a cluster, or returns undefined if the facts do not show it.

/** A member that was replaced has a new ID at its old endpoint. */
export function findStatus({ statuses = [] }: Partial<Facts>, member: StepMember): Reply<Status> | undefined {
	const asked = statuses.filter(reply => !isOmitted(reply));
	return (
		asked.find(({ memberId }) => memberId === member.id) ??
		asked.find(({ endpoint }) => sameUrl(endpoint, member.endpoint))
	);
}

/** Only a closed port shows it: a member that does not respond can still run. */
export function isStopped(facts: Partial<Facts>, member: StepMember): boolean | undefined {
	const status = findStatus(facts, member);
	if (!status || isAnswered(status)) {
		return status && false;
	}
	return isPortClosed(status) || undefined;
}

/** Whether it has a leader in this cluster. A learner has joined only if it is meant to stay one. */
export function hasJoined(facts: Partial<Facts>, member: StepMember, needsVote = false): boolean | undefined {
	const status = findStatus(facts, member);
	if (status) {
		const [own] = answersOf(ofCluster([status], facts.statuses ?? []));
		return own !== undefined && own.answer.leaderId !== '0' && !(needsVote && own.answer.isLearner);
	}
	const { statuses = [], memberLists = [] } = facts;
	if (currentMembers({ statuses, memberLists }).some(({ id, name }) => id === member.id && name === '')) {
		return false;
	}
	const page = findHealthReply(facts, { memberId: member.id, memberName: member.name, endpoint: member.endpoint });
	if (!page || isOmitted(page) || (isAnswered(page) && reportsAlarm(page.answer))) {
		return undefined;
	}
	return isAnswered(page) && page.answer.health?.ok === true;
}

/** The kinds of the active alarms. A member without a leader can have missed a change. */
export function readAlarms({ statuses = [], health = [] }: Partial<Facts>): string[] | undefined {
	const led = answersOf(ofCluster(statuses, statuses)).filter(({ answer }) => answer.leaderId !== '0');
	if (led.length > 0) {
		return [...new Set(led.flatMap(({ answer }) => answer.errors.flatMap(alarmIn)).map(({ alarm }) => alarm))];
	}
	const pages = answersOf(health).flatMap(({ answer }) => answer.health ?? []);
	const named = ['NOSPACE', 'CORRUPT'].filter(alarm => pages.some(({ reason }) => reason.includes(alarm)));
	return named.length > 0 || pages.some(({ ok }) => ok) ? named : undefined;
}

/** A leader that was cut off still believes in its old term. */
export function findLeader({ statuses = [], metrics = [] }: Partial<Facts>): Leader | undefined {
	const answers = answersOf(ofCluster(statuses, statuses));
	if (answers.length > 0) {
		const term = Math.max(...answers.map(({ answer }) => answer.raftTerm));
		const leader = answers.find(({ answer }) => answer.raftTerm === term && answer.leaderId === answer.memberId);
		return leader && { id: leader.answer.memberId, name: nameOf(leader), term };
	}
	const [only, ...others] = answersOf(metrics).filter(reply => sampleValue(newestOf(reply), 'etcd_server_is_leader'));
	return only && others.length === 0 && statuses.every(isOmitted)
		? { id: only.memberId, name: nameOf(only), term: undefined }
		: undefined;
}

/** By its ID, or by its peer URLs with commas between them. */
export function isListed({ statuses = [], memberLists = [] }: Partial<Facts>, member: string): boolean | undefined {
	const members = currentMembers({ statuses, memberLists });
	return members.length === 0 ? undefined : members.some(({ id, peerUrls }) => [id, peerUrls.join()].includes(member));
}

export function isCompactedTo({ metrics = [] }: Partial<Facts>, revision: number): boolean | undefined {
	const revisions = answersOf(metrics).flatMap(
		reply => sampleValue(newestOf(reply), 'etcd_debugging_mvcc_compact_revision') ?? [],
	);
	return revisions.length === 0 ? undefined : Math.max(...revisions) >= revision;
}

/** `key` is `kind/name` or `kind/namespace/name`. */
export function isObjectReady(facts: Partial<Facts>, key: string): boolean | undefined {
	const [kind = '', ...path] = key.split('/');
	const object = lookUp(facts, { kind, name: path.at(-1) ?? '', namespace: path.at(-2) });
	if (!object) {
		return undefined;
	}
	const ready = conditionOf(object, 'Ready');
	return ready ? ready.status === 'True' : (numberOf(object, 'status', 'readyReplicas') ?? 0) > 0;
}
