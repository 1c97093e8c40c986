import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { knownMembers, type MemberSummary } from '../../model/members.ts';
import { answersOf, failedReplies } from '../../model/reply.ts';
import { formatBytes } from '../../base/bytes.ts';
import { yamlText } from '../../base/yaml-text.ts';
import { roleWord, sizeOf } from '../../report/report-words.ts';
import { memberAlarms } from './member-properties.ts';
import { podOf, podStateOf } from './member-pods.ts';

/** All that is known of a member as YAML, with the names of etcd's status. Omits unknown values. */
export function memberDetails(member: MemberSummary, facts: Partial<Facts>, findings: readonly Finding[]): string {
	const { id, name, endpoint, version, dbSizeBytes, dbSizeInUseBytes } = member;
	const isOwn = (reply: { readonly endpoint: string }) => reply.endpoint === endpoint;
	const status = answersOf(facts.statuses ?? []).find(isOwn)?.answer;
	const members = knownMembers({ memberLists: facts.memberLists ?? [] });
	const listed = members.find(each => each.id === id);
	const leaderId = status?.leaderId === '0' ? undefined : status?.leaderId;
	const pod = podOf(member, facts);
	const details = {
		name,
		id,
		state: (member.asked ? undefined : podStateOf(member, facts)?.text) ?? roleWord(member),
		error: member.reachable ? undefined : failedReplies(facts.statuses ?? []).find(isOwn)?.silence.message,
		alarms: memberAlarms(member, facts),
		leader: members.find(each => each.id === leaderId)?.name || leaderId,
		version,
		pod: pod && `${pod.namespace}/${pod.name}`,
		node: pod?.node,
		storageVersion: status?.storageVersion,
		endpoint,
		clientURLs: listed?.clientUrls,
		peerURLs: listed?.peerUrls,
		dbSize: dbSizeBytes === undefined ? undefined : sizeOf(member),
		dbSizeInUse: dbSizeInUseBytes === undefined ? undefined : formatBytes(dbSizeInUseBytes),
		revision: status?.revision,
		raftTerm: status?.raftTerm,
		raftIndex: status?.raftIndex,
		raftAppliedIndex: status?.raftAppliedIndex,
		clusterID: status?.clusterId,
		findings: findings.map(({ severity, message }) => ({ [severity]: message })),
	};
	const isKnown = (value: unknown) =>
		value !== undefined && value !== '' && !(Array.isArray(value) && value.length === 0);
	return yamlText(Object.fromEntries(Object.entries(details).filter(([, value]) => isKnown(value))));
}
