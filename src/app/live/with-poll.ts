import { t } from '../../base/localize.ts';
import { findingsOf, type CheckVerdict, type Report } from '../../engine/diagnose.ts';
import type { FoundCause } from '../../model/cause.ts';
import { findingKey, type Finding, type Verdict } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';

/** How long the headline repeats what only a diagnosis observes, such as writes and ready nodes. */
const diagnosedStateMs = 30_000;

/** The checks that the few facts of a poll decide: who responds, leader, quorum and alarms. */
export const liveChecks: readonly string[] = [
	'etcd/alarm-corrupt',
	'etcd/alarm-nospace',
	'etcd/authentication-required',
	'etcd/cluster-ids-differ',
	'etcd/health-failing',
	'etcd/leader-disagreement',
	'etcd/member-lists-differ',
	'etcd/member-not-started',
	'etcd/member-unreachable',
	'etcd/no-leader',
	'etcd/not-etcd',
	'etcd/quorum-at-risk',
	'etcd/quorum-lost',
	'etcd/read-fails',
	'etcd/tls-refused',
	'kubernetes/api-server-loses-etcd',
	'kubernetes/api-server-not-ready',
	'kubernetes/control-plane-pod-crashing',
	'kubernetes/control-plane-pod-not-ready',
];

/**
 * A diagnosis as it stands after a later poll. The poll decides the members, the state and its checks. Other findings stay,
 * unless they followed from a cause that has ended.
 */
export function withPoll(diagnosis: Report, poll: Report, polledAt = poll.takenAt): Report {
	const isEtcdSame = poll.members.length === 0 || attendanceOf(diagnosis) === attendanceOf(poll);
	const isSameAttendance = isEtcdSame && isApiSame(diagnosis, poll);
	const polled = new Map(poll.verdicts.map(({ check, verdict }) => [check, verdict]));
	const outdated = outdatedIn(diagnosis, poll);
	const current = diagnosis.verdicts.map(each => ({
		check: each.check,
		verdict: currentVerdict(without(each, outdated).verdict, polled.get(each.check), isSameAttendance),
	}));
	const standing = new Set(findingsOf({ verdicts: current }).map(findingKey));
	const gone = except(findingsOf(diagnosis).map(findingKey), standing);
	const hasEnded = ({ explains }: FoundCause) => explains.some(key => gone.has(key));
	const causes = (diagnosis.causes ?? []).filter(cause => !hasEnded(cause));
	// An alarm can be disarmed while the data is still corrupt or the quota still used up.
	const alarms = new Set(findingsOf(diagnosis).filter(isAlarm).map(findingKey));
	const over = (diagnosis.causes ?? []).filter(
		cause => hasEnded(cause) && !cause.explains.some(key => alarms.has(key)),
	);
	const symptoms = except(explainedBy(over), explainedBy(causes));
	const verdicts = current.map(each => (isDecided(polled.get(each.check)) ? each : without(each, symptoms)));
	const isSame = verdicts.every(({ verdict }, index) => verdict === diagnosis.verdicts[index]?.verdict);
	const { state: _, kubernetes: __, ...lasting } = diagnosis;
	const isRecent = polledAt - diagnosis.takenAt < diagnosedStateMs;
	const kubernetes = isRecent && isApiSame(diagnosis, poll) ? diagnosis.kubernetes : poll.kubernetes;
	if (isSame && isSameAttendance) {
		// A poll through an API server can lack the members. Those of the diagnosis then hold only while their health does.
		const seesHealth =
			isDecided(polled.get('etcd/health-failing')) || polled.get('etcd/member-unreachable')?.kind === 'failed';
		const holds = isRecent || (poll.members.length === 0 && seesHealth);
		const state = holds ? diagnosis.state : poll.state;
		const members = holds && poll.members.length === 0 ? diagnosis.members : currentMembers(diagnosis, poll);
		return { ...lasting, members, ...(state && { state }), ...(kubernetes && { kubernetes }) };
	}
	return {
		...lasting,
		takenAt: Math.max(poll.takenAt, diagnosis.takenAt),
		members: currentMembers(diagnosis, poll),
		verdicts,
		causes: [...causes, ...(poll.causes ?? [])],
		votes: poll.members.length > 0 ? (poll.votes ?? []) : (diagnosis.votes ?? []),
		changes: [],
		...(poll.state && { state: poll.state }),
		...(kubernetes && { kubernetes }),
	};
}

/** Findings about a member that was removed, that responds again, or whose process was started or has ended. */
function outdatedIn(diagnosis: Report, poll: Report): Set<string> {
	const hasList = poll.members.some(({ reachable }) => reachable) && poll.members.every(({ id }) => id !== '');
	const hasChanged = (id: string | undefined): boolean => {
		const [before, now] = [diagnosis, poll].map(({ members }) =>
			members.find(each => each.id !== '' && each.id === id),
		);
		return before !== undefined && (now ? now.reachable && before.asked && !before.reachable : hasList);
	};
	const refusedIn = (report: Report, endpoint: string) =>
		findingsOf(report).some(
			({ subject, message }) =>
				subject.kind === 'member' && subject.endpoint === endpoint && message.includes('ECONNREFUSED'),
		);
	const isOutdated = ({ check, subject }: Finding): boolean =>
		subject.kind === 'member' &&
		(hasChanged(subject.id) ||
			(check === 'etcd/member-unreachable' &&
				poll.members.length > 0 &&
				refusedIn(diagnosis, subject.endpoint) !== refusedIn(poll, subject.endpoint)));
	return new Set(findingsOf(diagnosis).filter(isOutdated).map(findingKey));
}

function isAlarm({ check }: Finding): boolean {
	return check.startsWith('etcd/alarm-');
}

function isApiSame(diagnosis: Report, poll: Report): boolean {
	const [before, now] = [diagnosis.kubernetes, poll.kubernetes];
	return before?.isReady === now?.isReady && before?.etcdPods?.ready === now?.etcdPods?.ready;
}

/** Who responds and in which role. */
function attendanceOf({ members, state }: Report): string {
	const each = members.map(({ id, role, reachable, isLeaderless }) => [id, role, reachable, isLeaderless].join());
	return JSON.stringify([each.sort(), state?.reads]);
}

/** The same findings keep the words of the diagnosis, which its causes refer to. */
function currentVerdict(before: Verdict, now: Verdict | undefined, isSameAttendance: boolean): Verdict {
	if (now === undefined || !isDecided(now)) {
		return now && before.kind === 'passed' && !isSameAttendance ? now : before;
	}
	if (before.kind === 'notApplicable' && isSameAttendance) {
		// The diagnosis had the facts to report it with another check.
		return before;
	}
	if (before.kind !== 'failed' || now.kind !== 'failed') {
		return before.kind === 'failed' || now.kind === 'failed' ? now : before;
	}
	const isAboutMembers = now.findings.every(({ subject }) => subject.kind === 'member');
	const isSame = subjectsOf(before.findings) === subjectsOf(now.findings) && (isAboutMembers || isSameAttendance);
	return isSame ? before : now;
}

function isDecided(verdict: Verdict | undefined): boolean {
	return verdict?.kind === 'passed' || verdict?.kind === 'failed';
}

function subjectsOf(findings: readonly Finding[]): string {
	return findings
		.map(({ subject }) => (subject.kind === 'member' ? subject.endpoint : JSON.stringify(subject)))
		.sort()
		.join();
}

function explainedBy(causes: readonly FoundCause[]): Set<string> {
	return new Set(causes.flatMap(({ explains }) => explains));
}

function except(keys: Iterable<string>, others: ReadonlySet<string>): Set<string> {
	return new Set([...keys].filter(key => !others.has(key)));
}

function without(judged: CheckVerdict, keys: ReadonlySet<string>): CheckVerdict {
	const { check, verdict } = judged;
	if (verdict.kind !== 'failed' || !verdict.findings.some(finding => keys.has(findingKey(finding)))) {
		return judged;
	}
	const findings = verdict.findings.filter(finding => !keys.has(findingKey(finding)));
	const reason = t('The cluster has changed since the diagnosis.');
	return { check, verdict: findings.length > 0 ? { ...verdict, findings } : { kind: 'unknown', missing: [], reason } };
}

/** Before etcd 3.6, the quota is only in the metrics, which a poll does not read. */
function currentMembers(diagnosis: Report, poll: Report): MemberSummary[] {
	return poll.members.map(member => {
		const quotaBytes = member.quotaBytes ?? diagnosis.members.find(({ id }) => id === member.id)?.quotaBytes;
		return quotaBytes === undefined || !member.reachable ? member : { ...member, quotaBytes };
	});
}
