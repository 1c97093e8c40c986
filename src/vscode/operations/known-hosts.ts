import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { SessionRun } from '../session.ts';

/** Addresses of hosts, and the connection or context that they are from. */
export interface KnownHosts {
	readonly source: string;
	readonly addresses: readonly string[];
}

/**
 * The hosts of all members in the last report, or else of the connection. Then those of the etcd pods of each diagnosed
 * context that has one of these hosts and more. Does not connect: without quorum, the API server is down.
 */
export function knownHostsOf(
	runs: readonly SessionRun[],
	{ key, connection }: Pick<SavedConnection, 'key' | 'connection'>,
): KnownHosts[] {
	const hostsOf = (urls: readonly string[]) => [...new Set(urls.flatMap(url => URL.parse(url)?.hostname || []))];
	const members = runs.find(({ source }) => source.key === key)?.report.members;
	const own = hostsOf(members?.map(({ endpoint }) => endpoint) ?? connection.endpoints);
	const ofContexts = runs
		.map(({ source, collected }) => ({
			source: source.name,
			addresses: hostsOf(etcdPodsIn(collected.facts.pods?.objects ?? []).map(({ clientUrl }) => clientUrl)),
		}))
		.filter(
			({ addresses }) => addresses.some(each => own.includes(each)) && addresses.some(each => !own.includes(each)),
		);
	return own.length === 0 ? [] : [{ source: connection.name, addresses: own }, ...ofContexts];
}
