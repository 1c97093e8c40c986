import { Resolver } from 'node:dns/promises';
import { setTimeout } from 'node:timers/promises';
import type { Endpoint, MemberList } from '../../model/facts.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { isHttp } from '../../base/hosts.ts';
import { sameUrl } from '../../model/members.ts';
import { t } from '../../base/localize.ts';
import { calls } from './calls.ts';
import type { Budget, MemberClient } from './member-client.ts';

/**
 * The client endpoints that DNS publishes for a domain: `_etcd-client-ssl._tcp` first, then `_etcd-client._tcp`. The
 * budget limits the time, because the resolver's own timeout is 30 s.
 */
export async function discoverByDns(
	domain: string,
	{ timeoutMs, signal }: Budget,
	resolver = new Resolver({ timeout: timeoutMs, tries: 2 }),
): Promise<string[]> {
	const giveUp = () => resolver.cancel();
	signal.addEventListener('abort', giveUp);
	try {
		return await recordsOf(domain, resolver, signal);
	} finally {
		signal.removeEventListener('abort', giveUp);
	}
}

async function recordsOf(domain: string, resolver: Resolver, signal: AbortSignal): Promise<string[]> {
	const reasons: string[] = [];
	for (const [service, scheme] of [
		['_etcd-client-ssl._tcp', 'https'],
		['_etcd-client._tcp', 'http'],
	] as const) {
		if (signal.aborted) {
			break;
		}
		try {
			const records = await resolver.resolveSrv(`${service}.${domain}`);
			if (records.length > 0) {
				return records.map(({ name, port }) => `${scheme}://${name}:${port}`);
			}
		} catch (error) {
			reasons.push(messageOf(error));
		}
	}
	throw new ExpectedError(t('No etcd client SRV records found for {0}: {1}', domain, reasons.join('; ')));
}

/** How long the given endpoints are asked alone. */
const headStartMs = 500;

/** The members that a cluster had when it last responded. */
export interface Fallback {
	readonly clusterId: string;
	readonly urls: readonly string[];
	clientOf(url: string): MemberClient;
}

/**
 * The endpoints in the member list of the first endpoint that responds. Members keep the URL that the user specified.
 * If none responds, those that were asked are returned, so the report shows the reason.
 */
export async function discoverByMemberList(clients: readonly MemberClient[], fallback?: Fallback): Promise<Endpoint[]> {
	const given = clients.map(client => client.endpoint);
	const lists = clients.map(client => client.call(calls.memberList));
	const former = new Set(fallback?.urls.filter(url => !given.some(each => sameUrl(each, url))));
	const askFormer = async (url: string, { clusterId, clientOf }: Fallback): Promise<MemberList> => {
		const list = await clientOf(url).call(calls.memberList);
		if (list.clusterId !== clusterId) {
			former.delete(url);
			throw new ExpectedError(t('{0} now belongs to another cluster.', url));
		}
		return list;
	};
	const askAllFormer = async (known: Fallback): Promise<MemberList> => {
		const first = Promise.any(lists).catch(() => undefined);
		const list = await Promise.race([first, setTimeout(headStartMs, undefined, { ref: false })]);
		return list ?? Promise.any([...former].map(url => askFormer(url, known)));
	};
	try {
		return endpointsIn(await Promise.any(fallback ? [...lists, askAllFormer(fallback)] : lists), given);
	} catch (error) {
		if (error instanceof AggregateError) {
			return [...given, ...former].map(url => ({ url, source: former.has(url) ? 'discovered' : 'given' }));
		}
		throw error;
	}
}

/** A member that was never started has no client URL yet; checks find it in the member list. */
export function endpointsIn(list: MemberList, given: readonly string[]): Endpoint[] {
	// The list is sorted by ID, which is meaningless to users.
	const members = list.members.toSorted((a, b) => a.name.localeCompare(b.name));
	return members.flatMap((member): Endpoint[] => {
		const known = given.find(url => member.clientUrls.some(own => sameUrl(own, url)));
		const url = known ?? member.clientUrls.find(isHttp) ?? member.clientUrls[0];
		return url === undefined ? [] : [{ url, source: known ? 'given' : 'discovered' }];
	});
}
