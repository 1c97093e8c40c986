/**
 * Errors that Quorum reports in files that kubeadm accepts, because the component that reads them next fails. Each has the
 * observed error message. All other errors agree with kubeadm.
 */
export const beyondKubeadm: Readonly<Record<string, string>> = {
	'config/argument-name-malformed':
		'kubeadm writes "----name=value", and etcd exits with "flag provided but not defined"',
	'config/component-gate-invalid': 'the component exits with "unrecognized feature gate"',
	'config/etcd-compaction-invalid': 'etcd exits with "unsupported compaction mode"',
	'config/etcd-discovery-conflict': 'etcd exits with "multiple discovery or bootstrap flags are set"',
	'config/etcd-external-incomplete':
		'without endpoints, which kubeadm 1.30 accepts: the API server exits with "--etcd-servers must be specified"',
	'config/etcd-feature-gate-unknown': 'etcd exits with "unrecognized feature gate"',
	'config/flag-twice': 'etcd 3.6 exits with "cannot set both flags" for an old and a new name',
	'config/etcd-flag-unknown': 'etcd exits with "flag provided but not defined"',
	'config/etcd-image-too-old':
		'kubeadm 1.36 writes --feature-gates, and etcd 3.5 exits with "flag provided but not defined"',
	'config/etcd-listen-needs-address': 'etcd exits with "expected IP in URL for binding"',
	'config/etcd-timeouts': 'etcd exits with "should be at least as 5 times as --heartbeat-interval"',
	'config/etcd-tls-versions': 'etcd exits with "unexpected TLS version"',
	'config/etcd-value-invalid': 'etcd exits with "invalid value"',
	'config/etcd-initial-cluster-invalid': 'etcd exits with "couldn\'t find local name"',
	'config/field-value-invalid': 'kubeadm init exits with "invalid phase name", or a component refuses the value',
	'config/flag-unknown': 'the component exits with "unknown flag"',
	'config/flag-value-invalid': 'the component exits with "invalid argument"',
	'config/flags-conflict': 'the component rejects the combination',
	'config/list-item-invalid': 'the static pod or the node is refused with "Required value"',
	'config/port-used-twice': 'the second component exits with "address already in use"',
	'config/setting-breaks-kubeadm': 'the kubelet may not register its node',
	'config/static-pod-probe-elsewhere': 'the kubelet restarts the component, because its probes fail',
	'config/static-pod-volume-missing': 'etcd does not find its file, or loses its data',
};

/** Errors that do not depend on the file: network problems, or a Kubernetes version that this kubeadm does not support. */
export const outside = /could not fetch|internet|Timeout|supports deploying|no such file or directory/;
