import { parseVersion } from '../../base/version.ts';

const kubeadmKinds = ['ClusterConfiguration', 'InitConfiguration', 'JoinConfiguration'];
const componentApis = new Map([
	['KubeletConfiguration', 'kubelet.config.k8s.io/v1beta1'],
	['KubeProxyConfiguration', 'kubeproxy.config.k8s.io/v1alpha1'],
]);

/** The documents that kind generates. Source: pkg/cluster/internal/kubeadm of kind. */
export const generatedKinds: readonly string[] = [...kubeadmKinds, ...componentApis.keys()];

/** API versions of kubeadm that kind generates for a Kubernetes version; all current ones if it is not known. */
export function listGeneratedApis(kubernetes = ''): string[] {
	const minor = parseVersion(kubernetes)?.minor;
	const names =
		minor === undefined
			? ['v1beta2', 'v1beta3', 'v1beta4']
			: [minor < 23 ? 'v1beta2' : minor < 36 ? 'v1beta3' : 'v1beta4'];
	return names.map(name => `kubeadm.k8s.io/${name}`);
}

/** A patch without an API version gets that of the generated document. It has a placeholder if several are possible. */
export function findPatchedApi(kind: string, kubernetes: string | undefined): string | undefined {
	const apis = listGeneratedApis(kubernetes);
	const ofKubeadm = apis.length === 1 ? apis[0] : 'kubeadm.k8s.io/<version>';
	return kubeadmKinds.includes(kind) ? ofKubeadm : componentApis.get(kind);
}
