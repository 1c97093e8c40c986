const uploads = within('upload-config', ['kubeadm', 'kubelet']);
const addons = within('addon', ['coredns', 'kube-proxy']);

/** Phases by kind of document; subphases have a slash. For `upgrade`, by the section with `skipPhases`. */
const phases: Readonly<Record<string, readonly string[]>> = {
	InitConfiguration: [
		'preflight',
		...within('certs', [
			'ca',
			'apiserver',
			'apiserver-kubelet-client',
			'front-proxy-ca',
			'front-proxy-client',
			'etcd-ca',
			'etcd-server',
			'etcd-peer',
			'etcd-healthcheck-client',
			'apiserver-etcd-client',
			'sa',
		]),
		...within('kubeconfig', ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler']),
		...within('etcd', ['local']),
		...within('control-plane', ['apiserver', 'controller-manager', 'scheduler']),
		'kubelet-start',
		'wait-control-plane',
		...uploads,
		'upload-certs',
		'mark-control-plane',
		'bootstrap-token',
		...within('kubelet-finalize', ['enable-client-cert-rotation']),
		...addons,
		'show-join-command',
	],
	JoinConfiguration: [
		'preflight',
		...within('control-plane-prepare', ['download-certs', 'certs', 'kubeconfig', 'control-plane']),
		'kubelet-start',
		'etcd-join',
		'kubelet-wait-bootstrap',
		...within('control-plane-join', ['mark-control-plane']),
		'wait-control-plane',
	],
	ResetConfiguration: ['preflight', 'remove-etcd-member', 'cleanup-node'],
	apply: ['preflight', 'control-plane', ...uploads, 'kubelet-config', 'bootstrap-token', ...addons, 'post-upgrade'],
	node: ['preflight', 'control-plane', 'kubelet-config', ...addons, 'post-upgrade'],
};

/** Phases that the help of kubeadm does not list, by a listed one of the same command. */
const hiddenPhases: Readonly<Record<string, string>> = { 'check-etcd': 'etcd-join', kubeconfig: 'post-upgrade' };

/** kubeadm 1.30 has these, and 1.36 does not. */
const formerPhases = [
	'kubelet-finalize/experimental-cert-rotation',
	'control-plane-join/etcd',
	'control-plane-join/update-status',
];

/** kubeadm 1.36 has these, and 1.30 does not. */
const laterPhases = ['kubelet-finalize/enable-client-cert-rotation', 'etcd-join', 'kubelet-wait-bootstrap'];

/** Whether the command with the phases `listed` may accept a name in this release of Kubernetes 1.x. */
export function isPhase(name: string, listed: readonly string[], minor: number | undefined): boolean {
	const [parent = '', inner] = name.split('/');
	if (formerPhases.includes(name)) {
		return listed.includes(parent) && (minor ?? 0) < 36;
	}
	if (inner === 'all') {
		return listed.some(each => each.startsWith(`${parent}/`));
	}
	const isTooNew = laterPhases.includes(name) && (minor ?? Infinity) <= 30;
	return !isTooNew && (listed.includes(name) || listed.includes(hiddenPhases[name] ?? ''));
}

function within(phase: string, inner: readonly string[]): string[] {
	return [phase, ...inner.map(name => `${phase}/${name}`)];
}

/** The phases that a document can skip; `section` is the field that contains `skipPhases`, if any. */
export function phasesOf(kind: string, section: string | undefined): readonly string[] {
	return phases[kind] ?? phases[section ?? ''] ?? [];
}

/** Names of preflight checks. Those for a port, file or folder end with its name. */
export const preflightErrors: readonly string[] = [
	'all',
	'CRI',
	'ContainerRuntimeVersion',
	'DirAvailable--etc-kubernetes-manifests',
	'DirAvailable--var-lib-etcd',
	'ExternalEtcdVersion',
	'FileAvailable--etc-kubernetes-kubelet.conf',
	'FileAvailable--etc-kubernetes-pki-ca.crt',
	'FileExisting-conntrack',
	'Firewalld',
	'HTTPProxy',
	'HTTPProxyCIDR',
	'Hostname',
	'ImagePull',
	'IsPrivilegedUser',
	'KubeletVersion',
	'KubernetesVersion',
	'Mem',
	'NumCPU',
	'Port-10250',
	'Port-2379',
	'Port-2380',
	'Port-6443',
	'Service-Kubelet',
	'Swap',
	'SystemVerification',
];
