import { memoize } from '../../base/memoize.ts';
import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { newestOf, sampleValue } from '../../etcd/analysis/counters.ts';
import { attendanceOf, isDown, isPortClosed, votersOf } from '../../etcd/analysis/quorum.ts';
import { containerStatusesOf, controlPlanePods } from '../../kubernetes/analysis/pods.ts';
import { hasLostEtcd } from '../../kubernetes/analysis/state.ts';
import type { Facts, FactSample, From, Health, Reply, Status } from '../../model/facts.ts';
import { reportsNoLeader } from '../../model/health-pages.ts';
import { conditionOf, type KubeObject } from '../../model/kubernetes.ts';
import { answersOf, isAnswered, isOmitted } from '../../model/reply.ts';

type Sampled = FactSample['facts'];

/** What a status or a health page shows of a member, without the numbers that change all the time. */
export interface MemberState {
	readonly member: From;
	readonly process: 'runs' | 'down' | 'refuses' | 'unknown';
	/** Its port is closed, so the process has ended. One that is only down can come back as it was. */
	readonly hasEnded?: boolean;
	readonly isLeaderless?: boolean;
	readonly alarms?: string;
	/** Version and quota, which only a restart changes. */
	readonly settings?: string;
}

export interface PodState {
	readonly pod: KubeObject;
	readonly isReady: boolean;
	/** Differs after each restart. */
	readonly start: string;
}

export function readStatusStates({ statuses = [] }: Sampled): MemberState[] {
	return readStates(statuses, ({ leaderId, errors, version, quotaBytes }: Status) => ({
		isLeaderless: leaderId === '0',
		alarms: findAlarms(errors.join()),
		settings: [version, quotaBytes].join(),
	}));
}

export function readPageStates({ health = [] }: Sampled): MemberState[] {
	return readStates(health, (pages: Health) => ({
		isLeaderless: reportsNoLeader(pages),
		alarms: findAlarms(pages.health?.reason ?? ''),
	}));
}

function readStates<T>(replies: readonly Reply<T>[], read: (answer: T) => Partial<MemberState>): MemberState[] {
	return replies.map(member =>
		isAnswered(member)
			? { member, process: 'runs', ...read(member.answer) }
			: {
					member,
					process: isOmitted(member) ? 'unknown' : isDown(member) ? 'down' : 'refuses',
					hasEnded: !isOmitted(member) && isPortClosed(member),
				},
	);
}

function findAlarms(text: string): string {
	return ['NOSPACE', 'CORRUPT'].filter(alarm => text.includes(alarm)).join();
}

/** Whether too few voters respond, so that no election can help. */
export function lacksQuorum({ statuses = [], memberLists = [] }: Sampled): boolean {
	const voters = votersOf({ statuses, memberLists });
	const { count, quorum } = attendanceOf(voters);
	return count > 0 && voters.filter(({ state }) => state !== 'down').length < quorum;
}

/** A size that differs by this share is another one. */
const sizeStep = 0.1;

/** Whether newer metrics show another leader or size. The size in use changes all the time, and matters only during an alarm. */
export function contradictsStatuses(metrics: Facts['metrics'], statuses: Facts['statuses']): boolean {
	return answersOf(statuses).some(({ endpoint, answer: status }) => {
		const samples = answersOf(metrics).flatMap(reply => (reply.endpoint === endpoint ? newestOf(reply) : []));
		const differs = (name: string, value: number) =>
			Math.abs((sampleValue(samples, name) ?? value) - value) > value * sizeStep;
		return (
			differs('etcd_server_is_leader', Number(status.leaderId === status.memberId)) ||
			differs('etcd_mvcc_db_total_size_in_bytes', status.dbSizeBytes) ||
			(status.errors.length > 0 && differs('etcd_mvcc_db_total_size_in_use_in_bytes', status.dbSizeInUseBytes))
		);
	});
}

export function readApiState({ apiServerHealth: health }: Sampled): string | undefined {
	return (
		health && (health.silence ? 'silent' : hasLostEtcd(health) ? 'no etcd' : health.readyz.ok ? 'ready' : 'unready')
	);
}

/** The pods of the control plane. */
export function readPodStates({ pods }: Partial<Facts>): PodState[] {
	return controlPlanePods(pods?.objects ?? []).map(pod => ({
		pod,
		isReady: conditionOf(pod, 'Ready')?.status === 'True',
		start: [pod.metadata.uid, ...containerStatusesOf(pod).map(({ restarts }) => restarts)].join(),
	}));
}

/** Empty if no member gave a list. */
export function describeMembership({ statuses = [], memberLists = [] }: Sampled): string {
	return currentMembers({ statuses, memberLists })
		.map(({ id, name, isLearner, peerUrls }) => [id, name, isLearner, ...peerUrls].join())
		.sort()
		.join(' ');
}

/** Equal for two samples between which nothing has happened. */
export const describeSituation = memoize((facts: Sampled): string => {
	const { statuses = [], memberLists = [], linearizableReads = [], health = [], apiServerHealth } = facts;
	const outline = <T>(replies: readonly Reply<T>[], read: (answer: T) => unknown) =>
		replies
			.map(reply => [
				reply.endpoint,
				isAnswered(reply) ? read(reply.answer) : [reply.silence.stage, reply.silence.cause],
			])
			.map(each => JSON.stringify(each))
			.sort();
	return JSON.stringify([
		outline(statuses, status => [status.clusterId, status.memberId, status.leaderId, status.raftTerm, status.errors]),
		readStatusStates(facts)
			.map(({ member, hasEnded, settings }) => [member.endpoint, hasEnded, settings].join())
			.sort(),
		outline(memberLists, ({ members }) => members.map(({ id }) => id).sort()),
		describeMembership(facts),
		outline(linearizableReads, () => true),
		outline(health, pages => pages),
		readApiState(facts),
		apiServerHealth?.readyz.checks.filter(({ ok }) => !ok).map(({ name }) => name),
	]);
});
