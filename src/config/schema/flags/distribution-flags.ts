/** Flags that a distribution does not accept as arguments, by component. */
export type Denied = Readonly<Record<string, readonly string[]>>;

/** Source: the merge policies of Talos for each component. */
export const deniedByTalos: Denied = {
	etcd: [
		'name',
		'data-dir',
		'initial-cluster-state',
		'listen-peer-urls',
		'listen-client-urls',
		'cert-file',
		'key-file',
		'trusted-ca-file',
		'peer-client-cert-auth',
		'peer-cert-file',
		'peer-key-file',
		'peer-trusted-ca-file',
	],
	'kube-apiserver': [
		'authorization-config',
		'client-ca-file',
		'encryption-provider-config',
		'etcd-cafile',
		'etcd-certfile',
		'etcd-keyfile',
		'etcd-servers',
		'kubelet-client-certificate',
		'kubelet-client-key',
		'proxy-client-cert-file',
		'proxy-client-key-file',
		'requestheader-client-ca-file',
		'service-account-key-file',
		'service-account-signing-key-file',
		'tls-cert-file',
		'tls-private-key-file',
	],
	'kube-controller-manager': [
		'authentication-kubeconfig',
		'authorization-kubeconfig',
		'cluster-signing-cert-file',
		'cluster-signing-key-file',
		'root-ca-file',
		'service-account-private-key-file',
	],
	'kube-scheduler': ['authentication-kubeconfig', 'authorization-kubeconfig', 'config', 'kubeconfig'],
	kubelet: [
		'bootstrap-kubeconfig',
		'cert-dir',
		'config',
		'container-runtime',
		'container-runtime-endpoint',
		'kubeconfig',
	],
};

/** Flags that K3s and RKE2 replace with a setting for several components. Source: K3s documentation, "k3s server". */
export const settingsOfK3s: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	'kube-apiserver': {
		'advertise-address': 'advertise-address',
		'secure-port': 'https-listen-port',
		'service-cluster-ip-range': 'service-cidr',
		'service-node-port-range': 'service-node-port-range',
	},
	'kube-controller-manager': { 'cluster-cidr': 'cluster-cidr', 'service-cluster-ip-range': 'service-cidr' },
	kubelet: {
		'cluster-dns': 'cluster-dns',
		'cluster-domain': 'cluster-domain',
		'container-runtime-endpoint': 'container-runtime-endpoint',
		'hostname-override': 'node-name',
		'node-ip': 'node-ip',
	},
	'kube-proxy': { 'cluster-cidr': 'cluster-cidr' },
};

/** Since Talos 1.14, other documents set these flags of the API server. Source: the reference of KubeAPIServerConfig. */
export const deniedSinceTalos14 =
	/^(?:anonymous-auth|authentication-config|oidc-.+|authorization-(?:config|mode|webhook-.+))$/;
