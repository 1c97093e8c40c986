/**
 * Effect of a cause on the cluster, worst first: no reads and writes; no writes; the API server fails although etcd
 * works; applications fail although the control plane works; fewer failures are tolerated; requests are slow.
 */
export const impacts = ['outage', 'writes', 'api-server', 'workloads', 'redundancy', 'load'] as const;
export type Impact = (typeof impacts)[number];

export function worstImpact(some: readonly Impact[]): Impact {
	return impacts.find(impact => some.includes(impact)) ?? 'load';
}
