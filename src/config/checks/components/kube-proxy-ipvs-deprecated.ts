import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { componentKinds, componentsOf } from '../../schema/components.ts';
import { adviseOnIpvs, findIpvsModes, ipvsDeprecatedIn } from '../../schema/flags/ipvs-mode.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/** kube-proxy has deprecated the ipvs mode. Once a release turns it off, kube-proxy no longer starts with it, and Services are not updated. */
export default configCheck({
	id: 'config/kube-proxy-ipvs-deprecated',
	title: 'kube-proxy mode ipvs is deprecated',
	remedy: 'Move kube-proxy to the nftables mode.',
	severity: 'info',
	kinds: [...componentKinds, 'kubeproxy/', 'kind/Cluster'],
	readsBranches: true,
	*each(root, around) {
		for (const site of findIpvsModes(root)) {
			const own = componentsOf(root, around).find(({ name, version }) => name !== 'etcd' && version);
			if ((own?.version ?? kubernetesOf(around.bundle, around.targets).version).minor >= ipvsDeprecatedIn) {
				const { message, remedy } = adviseOnIpvs();
				yield problemAt(site, message, { remedy });
			}
		}
	},
});
