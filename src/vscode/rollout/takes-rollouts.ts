import { isOfClusterApi } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { Facts } from '../../model/facts.ts';
import { lacksSsh } from '../../procedures/find-place.ts';

/** Whether the user runs this cluster with kubeadm, on nodes with ssh. Undefined while the facts do not tell. */
export function takesRollouts(facts: Partial<Facts>): boolean | undefined {
	const { kubeadmConfig, etcdAccess, nodes } = facts;
	if (lacksSsh(facts) || isOfClusterApi(nodes?.objects ?? [])) {
		return false;
	}
	if (kubeadmConfig) {
		return kubeadmConfig.config !== undefined;
	}
	const distribution = etcdAccess?.distribution ?? 'unknown';
	return distribution === 'unknown' || distribution === 'external' ? undefined : distribution === 'kubeadm';
}
