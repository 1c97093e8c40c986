import assert from 'node:assert/strict';
import { lint } from '../../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { options } from '../lint-of.ts';

const found = (text, path = 'f.yaml') =>
	findingsOf(lint([{ path, text }], options).report).map(
		({ severity, check, location }) => `${location.line} ${severity} ${check.replace('config/', '')}`,
	);

describe('settings in less common places', () => {
	it('are judged in the lists of Kubespray, each on its line', () => {
		const text = `kube_version: 1.34.2
kube_feature_gates:
  - NodeSwap=true
  - TTLAfterFinished=true
  - "{{ more }}"
kube_apiserver_enable_admission_plugins: [PodSecurityPolicy]
kube_kubeadm_scheduler_extra_args: {profiling: no}
`;
		assert.deepEqual(found(text).sort(), ['4 error component-gate-invalid', '6 error flag-value-invalid']);
	});

	it('are judged in a KamajiControlPlane and in the configuration of k0s', () => {
		const kamaji = `apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: KamajiControlPlane
spec:
  version: 1.34.2
  apiServer: {extraArgs: [--cloud-provider=external]}
`;
		assert.deepEqual(found(kamaji), ['5 error flag-unknown']);
		const k0s =
			'apiVersion: k0s.k0sproject.io/v1beta1\nkind: ClusterConfig\nspec:\n  api:\n    extraArgs: {profilng: "false"}\n';
		assert.deepEqual(found(k0s), ['5 error flag-unknown']);
	});

	it('are those of K3s by the path or by its components', () => {
		assert.deepEqual(found('debugg: true\n', 'etc/rancher/rke2/config.yaml.d/a.yaml'), ['1 warning k3s-key-unknown']);
		assert.deepEqual(found('disable: [servicelb]\ndebugg: true\n'), ['2 warning k3s-key-unknown']);
		assert.deepEqual(found('debugg: true\n', 'etc/rancher/k3s/registries.yaml'), []);
	});

	it('include the socket in the flags of the kubelet', () => {
		const text = 'KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=unix:///var/run/dockershim.sock"\n';
		assert.deepEqual(found(text, 'kubeadm-flags.env'), ['1 warning cri-socket-invalid']);
	});

	it('use the innermost of nested mounts', () => {
		const pod = readOnly => `apiVersion: v1
kind: Pod
spec:
  containers:
  - command: [etcd, --data-dir=/srv/etcd/data]
    volumeMounts:
    - {name: all, mountPath: /srv, readOnly: true}
    - {name: data, mountPath: /srv/etcd, readOnly: ${readOnly}}
`;
		assert.deepEqual([found(pod('no')), found(pod('yes'))], [[], ['8 error static-pod-volume-missing']]);
	});
});
