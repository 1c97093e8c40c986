import { hostOf, isHttp } from '../../base/hosts.ts';
import { MemberClient, type Budget } from '../../etcd/client/member-client.ts';
import type { SideClients } from '../../etcd/client/questions.ts';
import type { HostState } from '../../model/host.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';
import type { Access } from '../../net/access.ts';

function listUrls(state: HostState, flag: string): string[] {
	return (etcdFlagsOf(state)[flag]?.split(',') ?? []).map(url => url.trim()).filter(isHttp);
}

/** Where the member on a host serves metrics, as that host sees it. */
export function metricsUrlsOfHost(state: HostState): string[] {
	return ['listen-metrics-urls', 'listen-client-http-urls'].flatMap(flag => listUrls(state, flag));
}

/** Undefined unless the client port of the member serves only gRPC. `access` must connect from its host. */
export function openSideClients(state: HostState, access: Access, budget: Budget): SideClients | undefined {
	const [pages, metrics] = ['listen-client-http-urls', 'listen-metrics-urls'].map(flag => {
		const urls = listUrls(state, flag).map(url => url.replace(/\/\/(?:0\.0\.0\.0|\[::\])/, '//127.0.0.1'));
		return urls.find(url => hostOf(url) === '127.0.0.1') ?? urls[0];
	});
	const open = (url: string): MemberClient => new MemberClient(url, access, budget);
	return pages === undefined ? undefined : { pages: open(pages), metrics: open(metrics ?? pages) };
}
