import { alarmIn } from '../../etcd/analysis/alarms.ts';
import type { Facts } from '../../model/facts.ts';
import type { MemberSummary } from '../../model/members.ts';
import { answersOf, failedReplies } from '../../model/reply.ts';
import { quotaPercent, roleWord, sizeOf } from '../../report/report-words.ts';
import { t } from '../../base/localize.ts';

/** From here on, the use of the quota matters more than the role. */
const highPercent = 80;

/** Properties of a member, the most important first: `alarm NOSPACE`, `89 % of quota`, `leader`, `3.6.16`. */
export function memberProperties(member: MemberSummary, facts: Partial<Facts>, word = roleWord(member)): string[] {
	const percent = quotaPercent(member);
	const silence = failedReplies(facts.statuses ?? []).find(({ endpoint }) => endpoint === member.endpoint)?.silence;
	const usage = percent === undefined ? [] : [t('{0} % of quota', percent)];
	const state = silence?.stage === 'authentication' ? t('sign-in required') : word;
	const role = silence && !member.reachable ? `${state}: ${silence.message}` : word;
	const isRoleFirst = member.isLeaderless || member.role === 'learner' || (percent ?? 0) < highPercent;
	return [
		...memberAlarms(member, facts).map(alarm => t('alarm {0}', alarm)),
		...(isRoleFirst ? [role, ...usage] : [...usage, role]),
		...(member.version === undefined ? [] : [member.version]),
		...(percent !== undefined || member.dbSizeBytes === undefined ? [] : [sizeOf(member)]),
	];
}

/** Alarms from the alarm list and from the member's status, which is also available without quorum. */
export function memberAlarms(
	{ id, endpoint }: MemberSummary,
	{ alarms = [], statuses = [] }: Partial<Facts>,
): string[] {
	const listed = answersOf(alarms).flatMap(({ answer }) => answer.filter(({ memberId }) => memberId === id));
	const own = answersOf(statuses).find(reply => reply.endpoint === endpoint)?.answer.errors ?? [];
	const fromStatus = own.flatMap(alarmIn).filter(({ memberId }) => memberId === id || memberId === '0');
	return [...new Set((answersOf(alarms).length > 0 ? listed : fromStatus).map(({ alarm }) => alarm))];
}
