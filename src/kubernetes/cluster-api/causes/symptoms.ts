import { memoize } from '../../../base/memoize.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Finding } from '../../../model/finding.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { keyOf } from '../../analysis/lookup.ts';

export const blockedCheck = 'cluster-api/blocked';

/** The checks that report the state of an object, and not a mistake in it. */
export const symptomChecks: readonly CheckId[] = [
	'cluster-api/byoh-host-failing',
	'cluster-api/byoh-no-free-host',
	'cluster-api/cluster-not-available',
	'cluster-api/control-plane-held-back',
	'cluster-api/control-plane-unhealthy',
	'cluster-api/deletion-stuck',
	'cluster-api/etcd-unhealthy',
	'cluster-api/health-check-suspended',
	'cluster-api/machine-node-unhealthy',
	'cluster-api/machine-rollout-stuck',
	'cluster-api/machine-without-node',
	'cluster-api/paused',
	'cluster-api/provider-missing',
	'cluster-api/topology-not-reconciled',
	'cluster-api/workload-unreachable',
];

const bySubject = memoize((findings: readonly Finding[]) =>
	Map.groupBy(findings, ({ subject }) => subject.kind === 'object' && keyOf({ ...subject, kind: subject.kindName })),
);

export function findingsAbout(findings: readonly Finding[], objects: readonly KubeObject[]): Finding[] {
	return [...new Set(objects)].flatMap(each => bySubject(findings).get(keyOf(each)) ?? []);
}
