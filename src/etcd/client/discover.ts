import { Resolver } from 'node:dns/promises';
import { setTimeout } from 'node:timers/promises';
import type { Endpoint, Member, MemberList } from '../../model/facts.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { isHttp } from '../../base/hosts.ts';
import { sameUrl } from '../../model/members.ts';
import { isProxyList } from '../../model/proxies.ts';
import { t } from '../../base/localize.ts';
import { calls } from './calls.ts';
import type { Budget, MemberClient } from './member-client.ts';

/** Which SRV records name the endpoints. */
export interface Service {
	readonly domain: string;
	/** Suffix of the service, for one of several clusters in a domain. */
	readonly name?: string | undefined;
	readonly isTlsOnly?: boolean | undefined;
}

/**
 * The client endpoints that DNS publishes for a domain: `_etcd-client-ssl._tcp` first, then `_etcd-client._tcp`. The
 * budget limits the time, because the resolver's own timeout is 30 s.
 */
export async function discoverByDns(
	service: Service,
	{ timeoutMs, signal }: Budget,
	resolver = new Resolver({ timeout: timeoutMs, tries: 2 }),
): Promise<string[]> {
	const giveUp = () => resolver.cancel();
	signal.addEventListener('abort', giveUp);
	try {
		return await recordsOf(service, resolver, signal);
	} finally {
		signal.removeEventListener('abort', giveUp);
	}
}

async function recordsOf(
	{ domain, name, isTlsOnly }: Service,
	resolver: Resolver,
	signal: AbortSignal,
): Promise<string[]> {
	const reasons: string[] = [];
	for (const scheme of isTlsOnly ? ['https'] : ['https', 'http']) {
		const service = `_etcd-client${scheme === 'https' ? '-ssl' : ''}${name ? `-${name}` : ''}._tcp`;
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
	readonly names?: readonly string[];
}

type ClientOf = (url: string) => MemberClient;

/**
 * The endpoints in the member list of the first endpoint that responds. Members keep the URL that the user specified.
 * If none responds, those that were asked are returned, so the report shows the reason.
 */
export async function discoverByMemberList(
	given: readonly string[],
	clientOf: ClientOf,
	{ timeoutMs }: Pick<Budget, 'timeoutMs'>,
	fallback?: Fallback,
): Promise<Endpoint[]> {
	const since = performance.now();
	const ask = async (url: string) => {
		const list = await clientOf(url).call(calls.memberList);
		if (isProxyList(list)) {
			throw new ExpectedError(t('This is a gRPC proxy, not a member.'));
		}
		return { url, list };
	};
	const lists = given.map(ask);
	const former = new Set(fallback?.urls.filter(url => !given.some(each => sameUrl(each, url))));
	const askFormer = async (url: string, { clusterId }: Fallback) => {
		const answer = await ask(url);
		if (answer.list.clusterId !== clusterId) {
			former.delete(url);
			throw new ExpectedError(t('{0} now belongs to another cluster.', url));
		}
		return answer;
	};
	const askAllFormer = async (known: Fallback) => {
		const first = Promise.any(lists).catch(noneResponds);
		const answer = await Promise.race([first, setTimeout(headStartMs, undefined, { ref: false })]);
		return answer ?? Promise.any([...former].map(url => askFormer(url, known)));
	};
	const first = await Promise.any(fallback ? [...lists, askAllFormer(fallback)] : lists).catch(noneResponds);
	if (!first) {
		return withLastNames(silentEndpoints(given, [...former], fallback?.urls ?? []), fallback);
	}
	if (isAdvertised(first.url, first.list)) {
		return endpointsIn(first.list, given);
	}
	const patienceMs = Math.min(timeoutMs / 3, Math.max(headStartMs, 3 * (performance.now() - since)));
	return withLastNames(await endpointsBehind(first.url, first.list, { given, clientOf, patienceMs }), fallback);
}

/** If all last known members remain, another given URL is a second address of one of them, not one more member. */
function silentEndpoints(given: readonly string[], former: readonly string[], known: readonly string[]): Endpoint[] {
	const ofMembers = given.filter(each => known.some(url => sameUrl(url, each)));
	const isComplete = former.length > 0 && ofMembers.length + former.length === known.length;
	return [...(isComplete ? ofMembers : given), ...former].map(url => ({
		url,
		source: former.includes(url) ? 'discovered' : 'given',
	}));
}

/** For an endpoint that does not respond, and that no member list has. */
export function withLastNames(endpoints: readonly Endpoint[], fallback: Fallback | undefined): Endpoint[] {
	return endpoints.map(each => {
		const memberName = fallback?.names?.[fallback.urls.findIndex(url => sameUrl(url, each.url))];
		return memberName ? { ...each, memberName } : each;
	});
}

function noneResponds(error: unknown): undefined {
	if (error instanceof AggregateError) {
		return undefined;
	}
	throw error;
}

export function isAdvertised(url: string, list: MemberList): boolean {
	return list.members.some(member => ownUrls(member, list).some(own => sameUrl(own, url)));
}

/** A URL that several members advertise, such as that of a Service, counts only for a member that has no other one. */
function ownUrls(member: Member, { members }: MemberList): readonly string[] {
	const shared = members.filter(other => other !== member).flatMap(({ clientUrls }) => clientUrls);
	const own = member.clientUrls.filter(url => !shared.some(each => sameUrl(each, url)));
	return own.some(isHttp) ? own : member.clientUrls;
}

/**
 * The endpoints if `alias` responds, but is not in the member list. If its member does not respond at its advertised URL, that
 * URL does not work from here, as behind a tunnel. If no advertised URL works, silence there proves nothing.
 */
async function endpointsBehind(
	alias: string,
	list: MemberList,
	{ given, clientOf, patienceMs }: { given: readonly string[]; clientOf: ClientOf; patienceMs: number },
): Promise<Endpoint[]> {
	const listed = endpointsIn(list, given);
	const inTime = <T>(answer: Promise<T>) =>
		Promise.race([Promise.any([answer]).catch(noneResponds), setTimeout(patienceMs, undefined, { ref: false })]);
	const responds = async ({ url }: Endpoint) =>
		(await inTime(clientOf(url).call(calls.memberList)))?.clusterId === list.clusterId;
	const status = await inTime(clientOf(alias).call(calls.status));
	const member = list.members.find(({ id }) => id === status?.memberId);
	const own = listed.find(({ url }) => member && ownUrls(member, list).some(each => sameUrl(each, url)));
	const others = listed.filter(each => each !== own);
	const answers = Promise.all(others.map(responds));
	if (!own || (await responds(own))) {
		return listed;
	}
	return (await answers).includes(true)
		? listed.map(each => (each === own ? { url: alias, source: 'given' } : each))
		: given.map(url => ({ url, source: 'given' }));
}

/** A member that was never started has no client URL yet; checks find it in the member list. */
export function endpointsIn(list: MemberList, given: readonly string[]): Endpoint[] {
	// The list is sorted by ID, which is meaningless to users.
	const members = list.members.toSorted((a, b) => a.name.localeCompare(b.name));
	const endpoints = members.flatMap((member): Endpoint[] => {
		const urls = ownUrls(member, list);
		const known = given.find(url => urls.some(own => sameUrl(own, url)));
		const url = known ?? urls.find(isHttp) ?? urls[0];
		return url === undefined ? [] : [{ url, source: known ? 'given' : 'discovered' }];
	});
	return endpoints.filter(({ url }, index) => endpoints.findIndex(other => sameUrl(other.url, url)) === index);
}
