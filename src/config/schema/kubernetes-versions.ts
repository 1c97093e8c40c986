import type { Version } from '../../base/version.ts';
import etcdTags from './data/kubeadm-etcd.json' with { type: 'json' };

/** Default etcd version of kubeadm by minor version of Kubernetes 1.x. Patch releases can use a newer patch of etcd. */
const etcdOf: Readonly<Record<number, string>> = etcdTags;

/** The newest release in the tables. `scripts/update-kubernetes.ts` adds a release to all of them together. */
export const newestKubernetes: Version = { major: 1, minor: Math.max(...Object.keys(etcdOf).map(Number)), patch: 0 };

/** API versions of kubeadm, with the minor versions of Kubernetes 1.x that first support, deprecate and reject them. */
export const kubeadmApis: Readonly<
	Record<string, { readonly since: number; readonly deprecated?: number; readonly refused?: number }>
> = {
	'kubeadm.k8s.io/v1alpha1': { since: 6, deprecated: 11, refused: 12 },
	'kubeadm.k8s.io/v1alpha2': { since: 11, deprecated: 12, refused: 13 },
	'kubeadm.k8s.io/v1alpha3': { since: 12, deprecated: 13, refused: 15 },
	'kubeadm.k8s.io/v1beta1': { since: 13, deprecated: 17, refused: 22 },
	'kubeadm.k8s.io/v1beta2': { since: 15, deprecated: 24, refused: 27 },
	'kubeadm.k8s.io/v1beta3': { since: 22, deprecated: 31, refused: 37 },
	'kubeadm.k8s.io/v1beta4': { since: 31 },
};

/** Tag of the newest default etcd image of kubeadm for a Kubernetes version. */
export function etcdTagFor({ major, minor }: Version): string | undefined {
	return major === 1 ? etcdOf[minor] : undefined;
}

/** Whether any kubeadm release uses this etcd version by default. */
export function isChosenByKubeadm({ major, minor, patch }: Version): boolean {
	return Object.values(etcdOf).includes(`${major}.${minor}.${patch}-0`);
}

/** The algorithms for keys that kubeadm and the kubelet create. */
export const keyAlgorithms: readonly string[] = [
	...['RSA-2048', 'RSA-3072', 'RSA-4096', 'ECDSA-P256', 'ECDSA-P384'],
	...['ML-DSA-44', 'ML-DSA-65', 'ML-DSA-87'],
];

/** Fields and values that an API version got later, by kind, with the first minor version of Kubernetes 1.x. `*` is each item of a list. */
export const laterFields: Readonly<
	Record<string, readonly { readonly path: string; readonly values?: readonly string[]; readonly since: number }[]>
> = {
	'kubeadm/ClusterConfiguration': [
		{ path: 'encryptionAlgorithm', values: ['ECDSA-P384'], since: 34 },
		{ path: 'encryptionAlgorithm', values: ['ML-DSA-44', 'ML-DSA-65', 'ML-DSA-87'], since: 38 },
		{ path: 'etcd.external.httpEndpoints', since: 35 },
	],
	'kubeadm/UpgradeConfiguration': [{ path: 'plan.etcdUpgrade', since: 33 }],
	'kubelet/KubeletConfiguration': [
		{ path: 'defaultPodSysctls', since: 37 },
		{ path: 'clientCertificateKeyAlgorithm', since: 38 },
		{ path: 'serverCertificateKeyAlgorithm', since: 38 },
		{ path: 'memoryReservationPolicy', values: ['Soft', 'Hard'], since: 38 },
		{ path: 'memorySwap.swapBehavior', values: ['WorkloadControlledSwap'], since: 38 },
		{ path: 'topologyManagerPolicyOptions.numa-allocation-strategy', since: 38 },
		{ path: 'topologyManagerPolicyOptions.numa-score-weights', since: 38 },
	],
	'kubescheduler/KubeSchedulerConfiguration': [
		{ path: 'profiles.*.plugins.podGroupPostFilter', since: 37 },
		{ path: 'profiles.*.plugins.placementFeasible', since: 38 },
		{ path: 'profiles.*.percentageOfPlacementsToScore', since: 38 },
		{ path: 'percentageOfPlacementsToScore', since: 38 },
	],
	'apiserver/AuthorizationConfiguration': [{ path: 'authorizers.*.webhook.conditionsReview', since: 38 }],
};

/**
 * Feature gates of kubeadm, with the first minor version of Kubernetes 1.x and the first one without them. Sources:
 * `cmd/kubeadm/app/features` of 1.16 to 1.38, and changelogs for older versions.
 */
export const kubeadmGates: Readonly<Record<string, readonly [since: number, until?: number]>> = {
	CoreDNS: [9, 18],
	DynamicKubeletConfig: [9, 16],
	IPv6DualStack: [16, 24],
	PublicKeysECDSA: [18, 37],
	RootlessControlPlane: [22],
	UnversionedKubeletConfigMap: [23, 26],
	EtcdLearnerMode: [27, 33],
	UpgradeAddonsBeforeControlPlane: [28, 31],
	WaitForAllControlPlaneComponents: [30, 35],
	ControlPlaneKubeletLocalMode: [31, 36],
	NodeLocalCRISocket: [32, 37],
};
