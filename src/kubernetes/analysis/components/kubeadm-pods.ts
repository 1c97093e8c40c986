import { memoize } from '../../../base/memoize.ts';
import { renderControlPlanes } from '../../../config/kubeadm/render.ts';
import type { RenderedComponent } from '../../../config/kubeadm/rendered.ts';
import { parseFile } from '../../../config/parse/index.ts';
import { rebuildConfiguration } from '../../../config/upgrade/rebuild-configuration.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import type { Facts } from '../../../model/facts.ts';
import { controlPlanePods, imageOf } from '../pods.ts';

/** Without the ClusterConfiguration, these flags can have any value. */
export function isOfClusterConfiguration(flag: string): boolean {
	return /^--(?:service-cluster-ip-range|cluster-(?:cidr|name)|allocate-node-cidrs|service-account-issuer)$/.test(flag);
}

/** The static pods that kubeadm generates from the ClusterConfiguration of the cluster, or else from its defaults. */
export const renderKubeadmPods = memoize((facts: Partial<Facts>): readonly RenderedComponent[] => {
	const images = [
		...machinesOf(facts.hosts ?? []).flatMap(({ state }) => state.components.map(({ image }) => image ?? '')),
		...controlPlanePods(facts.pods?.objects ?? []).map(imageOf),
	].flatMap(
		image => /^(.+)\/kube-(?:apiserver|scheduler|controller-manager):(v[\w.-]+)$/.exec(image)?.slice(1).join(' ') ?? [],
	);
	const [usual] = [...Map.groupBy(images, image => image).values()].sort((a, b) => b.length - a.length);
	const [imageRepository, kubernetesVersion] = usual?.[0]?.split(' ') ?? [];
	const fields = facts.kubeadmConfig?.config?.fields ?? { imageRepository, kubernetesVersion };
	const config = rebuildConfiguration(fields);
	const rendering = renderControlPlanes(parseFile({ path: 'kubeadm.json', text: JSON.stringify(config) }), {});
	return 'controlPlanes' in rendering ? (rendering.controlPlanes[0]?.components ?? []) : [];
});
