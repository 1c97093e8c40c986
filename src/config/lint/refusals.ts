import { findingsFrom } from '../../engine/check.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { FileError } from '../../model/derived-facts.ts';
import type { Finding } from '../../model/finding.ts';
import certificateFileExpired from '../checks/security/certificate-file-expired.ts';

const byKubelet: readonly CheckId[] = [
	'config/yaml-invalid',
	'config/static-pod-invalid',
	'config/static-pod-volume-missing',
];

/** With an error of these checks, the program exits, or its probe ends it. Other errors are dangerous, but stop nothing. */
const byProgram: readonly CheckId[] = [
	'config/apiserver-etcd-certificate-without-key',
	'config/apiserver-etcd-overrides-malformed',
	'config/apiserver-etcd-servers-invalid',
	'config/apiserver-file-unmounted',
	'config/argument-name-malformed',
	'config/argument-unexpected',
	'config/component-config-invalid',
	'config/component-gate-invalid',
	'config/containerd-cgroup-key-old',
	'config/containerd-plugin-name-invalid',
	'config/containerd-registry-conflict',
	'config/containerd-runtime-undefined',
	'config/containerd-toml-invalid',
	'config/containerd-value-invalid',
	'config/duration-invalid',
	'config/etcd-advertise-missing',
	'config/etcd-certificate-without-key',
	'config/etcd-compaction-invalid',
	'config/etcd-config-file-not-yaml',
	'config/etcd-discovery-conflict',
	'config/etcd-feature-gate-unknown',
	'config/etcd-flag-unknown',
	'config/etcd-initial-cluster-invalid',
	'config/etcd-key-type',
	'config/etcd-listen-needs-address',
	'config/etcd-timeouts',
	'config/etcd-tls-versions',
	'config/etcd-unit-line-lost',
	'config/etcd-value-invalid',
	'config/etcd-variable-shadowed',
	'config/field-value-invalid',
	'config/flag-unknown',
	'config/flag-value-invalid',
	'config/flag-value-quoted',
	'config/flags-conflict',
	'config/k3s-argument-malformed',
	'config/k3s-cluster-reset-kept',
	'config/k3s-settings-conflict',
	'config/k3s-value-invalid',
	'config/kind-missing',
	'config/port-used-twice',
	'config/static-pod-probe-elsewhere',
	'config/static-pod-probe-too-new',
	'config/unknown-kind',
	'config/wrong-type',
];

/** Who refuses to work with this error; undefined if nobody does. */
export function findRefusal(error: Finding): FileError['refusedBy'] {
	if (byKubelet.includes(error.check)) {
		return 'kubelet';
	}
	if (byProgram.includes(error.check)) {
		return 'program';
	}
	return findingsFrom(certificateFileExpired, [error]).some(({ data }) => data.isOfComponent) ? 'peers' : undefined;
}
