import type { Reply, Status } from '../../model/facts.ts';
import { hostOf } from '../../base/hosts.ts';
import { isAnswered } from '../../model/reply.ts';
import { reply } from './ask.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import type { MemberClient } from './member-client.ts';
import { parseMetrics } from './metrics-text.ts';
import type { EtcdQuestions } from './questions.ts';

/**
 * Returns a function that finds the metrics endpoint of a member: the one whose page has the ID of the member. If the
 * member does not report its ID, the only one on its host is used, or else the one at the same position.
 */
export function metricsEndpointFinder(
	{ clients, metricsClients = [], budget }: EtcdQuestions,
	statusOf: (client: MemberClient) => Promise<Reply<Status> | undefined>,
): (client: MemberClient) => Promise<MemberClient | undefined> {
	const inTime = <T>(work: Promise<T>) => waitAtMost(work, budget.timeoutMs / 3, budget.signal);
	let ids: Promise<(string | undefined)[]> | undefined;
	return async client => {
		if (metricsClients.length === 0) {
			return undefined;
		}
		ids ??= Promise.all(metricsClients.map(each => inTime(readMemberId(each))));
		const [status, known] = await Promise.all([inTime(statusOf(client)), ids]);
		if (status && isAnswered(status)) {
			return metricsClients[known.indexOf(status.answer.memberId)];
		}
		const onHost = (all: readonly MemberClient[]) =>
			all.filter(({ endpoint }) => hostOf(endpoint) === hostOf(client.endpoint));
		const [own, candidates] = [onHost(clients), onHost(metricsClients)];
		if (own.length === candidates.length) {
			return candidates[own.indexOf(client)];
		}
		return candidates.length === 0 && clients.length === metricsClients.length
			? metricsClients[clients.indexOf(client)]
			: undefined;
	};
}

async function readMemberId(client: MemberClient): Promise<string | undefined> {
	const page = await reply(client, () => client.page('/metrics'));
	const samples = isAnswered(page) ? parseMetrics(page.answer.body, name => name === 'etcd_server_id') : [];
	return samples[0]?.labels['server_id'];
}
