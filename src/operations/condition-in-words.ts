import { formatBytes } from '../base/bytes.ts';
import { t } from '../base/localize.ts';
import { objectConditionInWords } from './changes/object-step.ts';
import type { EtcdQuestion, MemberRef } from './etcd-call.ts';
import { kubernetesConditionInWords } from './kubernetes-step.ts';
import type { Condition, LogCondition } from './plan.ts';

/** The description of a condition in the runbook. */
export function conditionInWords(condition: Condition): string {
	switch (condition.kind) {
		case 'etcd':
			return questionInWords(condition.question, condition.endpoints);
		case 'ssh':
			return condition.holds;
		case 'log':
			return logInWords(condition);
		case 'kubernetes':
			return kubernetesConditionInWords(condition);
		case 'object':
			return objectConditionInWords(condition);
		case 'node':
			return t('etcd on {0} can start or restart without a loss of quorum or data', condition.name);
		case 'all':
			return condition.conditions.map(conditionInWords).join('; ');
		case 'file':
			return condition.question === 'snapshot-saved'
				? t('the file {0} exists', condition.path)
				: t('{0} is in the snapshot catalog and verified', condition.path);
	}
}

function logInWords({ host, index, allows }: LogCondition): string {
	if (allows === 'entries') {
		return t('{0} has the files of the same member', host);
	}
	return index === 0 ? t('{0} has no log', host) : t('{0} has no writes after entry {1}', host, index);
}

function questionInWords(question: EtcdQuestion, endpoints: readonly string[]): string {
	const where = endpoints.join(', ');
	switch (question.name) {
		case 'healthy':
			return t('healthy and serving reads: {0}', where);
		case 'not-leader':
			return t('{0} is not the leader, and another member is', where);
		case 'leader':
			return t('member {0} is the leader', question.memberId);
		case 'compacted':
			return t('revisions below {0} are compacted', question.revision);
		case 'no-alarm':
			return question.memberId === undefined
				? t('no member has an active {0} alarm', question.alarm)
				: t('member {0} has no active {1} alarm', question.memberId, question.alarm);
		case 'quota-at-least':
			return t('the active space quota is at least {0} on {1}', formatBytes(question.bytes), where);
		case 'same-data':
			return t('the data is identical on {0}', where);
		case 'one-history':
			return t('the members and their data are the same on {0}', where);
		case 'certificate-renewed':
			return t('{0} serves a certificate that does not expire soon', where);
		case 'no-downgrade':
			return t('no downgrade is in progress');
		case 'revision-at-least':
			return t('the revision is at least {0} on {1}', question.revision, where);
		case 'no-leader':
			return t('no voter at {0} has a leader', where);
		case 'silent':
			return t('etcd does not respond at {0}', where);
		default:
			return membersInWords(question);
	}
}

type MemberQuestion = Extract<
	EtcdQuestion,
	{
		name:
			'member-listed' | 'member-gone' | 'peer-urls' | 'caught-up' | 'quorum-without' | 'same-members' | 'not-voting';
	}
>;

function membersInWords(question: MemberQuestion): string {
	switch (question.name) {
		case 'member-listed':
			return listedInWords(memberInWords(question.member), question.isLearner);
		case 'member-gone':
			return t('member {0} is not in the member list', question.memberId);
		case 'peer-urls':
			return t('member {0} has the peer URLs {1}', question.memberId, question.peerUrls.join(', '));
		case 'caught-up':
			return caughtUpInWords(memberInWords(question.member), question.ratio);
		case 'quorum-without':
			return t('the cluster has quorum without member {0}', question.memberId);
		case 'same-members':
			return t('the members are {0}', question.members.map(({ id }) => id).join(', '));
		case 'not-voting':
			return t('member {0} does not take part in the quorum', question.memberId);
	}
}

function caughtUpInWords(member: string, ratio: number): string {
	return ratio === 0
		? t('{0} has started', member)
		: t('{0} has applied {1} % of the entries of the leader and receives new ones', member, ratio * 100);
}

function listedInWords(member: string, isLearner: boolean | undefined): string {
	if (isLearner === undefined) {
		return t('{0} is in the member list', member);
	}
	return isLearner ? t('{0} is in the member list as a learner', member) : t('{0} is a voter', member);
}

export function memberInWords(member: MemberRef): string {
	return 'id' in member ? t('member {0}', member.id) : t('the member at {0}', member.peerUrl);
}
