import { hostOf, isLoopback } from '../../../base/hosts.ts';
import type { Facts } from '../../../model/facts.ts';
import { textOf } from '../../../model/kubernetes.ts';
import { runsEtcd } from '../nodes.ts';
import { controlPlanePods } from '../pods.ts';
import { etcdUrlsIn } from './etcd-pods.ts';

type Known = Partial<Pick<Facts, 'apiServerHealth' | 'pods' | 'nodes'>>;

/** The client URLs of etcd that another machine can use: from the pods, or else from the last time that they were listed. */
export function findEtcdUrls({ apiServerHealth: health, pods }: Known): readonly string[] {
	const seen = etcdUrlsIn(pods?.objects ?? []).filter(url => !isLoopback(url));
	return seen.length > 0 ? seen : (health?.etcdUrls ?? []);
}

/** The hosts on which etcd runs. Empty if none is known. */
export function findEtcdHosts(facts: Known): string[] {
	const candidates = [
		findEtcdUrls(facts).map(hostOf),
		controlPlanePods(facts.pods?.objects ?? []).flatMap(pod => textOf(pod, 'status', 'hostIP') ?? []),
		facts.nodes?.objects.filter(runsEtcd).map(({ metadata }) => metadata.name) ?? [],
	];
	return [...new Set(candidates.find(hosts => hosts.length > 0))];
}
