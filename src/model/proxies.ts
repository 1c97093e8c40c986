import { t } from '../base/localize.ts';
import type { FactName, Facts, MemberList, Reply } from './facts.ts';
import { answersOf } from './reply.ts';

/** `etcd grpc-proxy` lists itself or its fellow proxies, without IDs and peer URLs. */
export function isProxyList({ members }: MemberList): boolean {
	return members.length > 0 && members.every(({ id, peerUrls }) => id === '0' && peerUrls.length === 0);
}

/** A proxy forwards each of these requests to any member. */
const aboutOneMember = [
	'statuses',
	'statusesLater',
	'memberLists',
	'hashes',
	'metrics',
	'health',
	'versions',
	'clocks',
	'jsonGateways',
	'pauses',
] as const satisfies readonly FactName[];

/** Marks the endpoints that are gRPC proxies, and replaces what they report about a member with the reason. */
export function withoutProxyAnswers(facts: Partial<Facts>): Partial<Facts> {
	const lists = answersOf(facts.memberLists ?? []).filter(({ answer }) => isProxyList(answer));
	const proxies = new Set(lists.map(({ endpoint }) => endpoint));
	if (proxies.size === 0) {
		return facts;
	}
	const silence = { stage: 'etcd', message: t('This is a gRPC proxy, not a member.'), cause: 'omitted' } as const;
	const result = { ...facts };
	for (const name of aboutOneMember.filter(each => facts[each] !== undefined)) {
		const replies: readonly Reply<unknown>[] = facts[name] ?? [];
		const replaced = replies.map(each => (proxies.has(each.endpoint) ? { endpoint: each.endpoint, silence } : each));
		Object.assign(result, { [name]: replaced });
	}
	if (facts.endpoints) {
		result.endpoints = facts.endpoints.map(each => (proxies.has(each.url) ? { ...each, isProxy: true } : each));
	}
	return result;
}
