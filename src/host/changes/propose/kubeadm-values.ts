import { isMasked } from '../../../base/masks.ts';
import type { RenderedComponent } from '../../../config/kubeadm/rendered.ts';
import { kubeletDefaults } from '../../../config/upgrade/kubelet-settings.ts';
import type { HostState } from '../../../model/host.ts';
import { certificatesDirOf } from '../../analysis/certificates.ts';
import { hasKubesprayFlags, kubesprayPaths } from '../../analysis/kubespray.ts';
import { componentIn } from '../../analysis/machine.ts';
import { findMainAddress, type KnownValue, type Subject } from './subject.ts';

/** Source: `componentconfigs/kubelet.go` of kubeadm, and the drop-in of its packages. Kubespray does not use kubeadm's file. */
function listKubeletValues(state: HostState): (readonly [string, string])[] {
	return [
		...kubeletDefaults,
		['apiVersion', 'kubelet.config.k8s.io/v1beta1'],
		['kind', 'KubeletConfiguration'],
		['authentication.x509.clientCAFile', `${certificatesDirOf(state)}/ca.crt`],
		['--kubeconfig', '/etc/kubernetes/kubelet.conf'],
		['--config', hasKubesprayFlags(state) ? kubesprayPaths.kubeletConfig : '/var/lib/kubelet/config.yaml'],
	];
}

/** What kubeadm writes into the files of the component on this host. */
export function listKubeadmValues(subject: Subject): KnownValue[] {
	const { machine, one } = subject;
	const { state } = machine;
	if (state.distribution !== 'kubeadm') {
		return [];
	}
	const pod = one.supervisor === 'static-pod' ? subject.findKubeadmPod(machine, one.component) : undefined;
	const pairs = one.component === 'kubelet' ? listKubeletValues(state) : pod ? listPodValues(pod) : [];
	const hasOwnEtcd = componentIn(state, 'etcd') !== undefined;
	return pairs.flatMap(([key, written]) => {
		const value = written
			.replaceAll('<loopback address>', '127.0.0.1')
			.replaceAll('<node address>', findMainAddress(state) ?? '<unknown>')
			.replaceAll('<node name>', state.nodeName ?? '<unknown>');
		const isKnown = !value.includes('<') && !isMasked(value) && (hasOwnEtcd || !key.startsWith('--etcd-'));
		return isKnown ? [{ key, value, origin: 'kubeadm' }] : [];
	});
}

function listPodValues({ flags, volumes, probes }: RenderedComponent): (readonly [string, string])[] {
	return [
		['hostNetwork', 'true'],
		...flags.map(({ name, value }) => [`--${name}`, value] as const),
		...volumes.flatMap(({ name, hostPath, mountPath }) => [
			[`volumes[${name}].name`, name] as const,
			[`volumes[${name}].hostPath.path`, hostPath] as const,
			[`volumeMounts[${name}].mountPath`, mountPath] as const,
		]),
		...probes.map(({ name, value }) => [`${name}Probe.httpGet.path`, value.replace(/^\w+:\/\/[^/]*/, '')] as const),
	];
}
