import { canonicalHost, isNamed } from '../../../base/hosts.ts';
import { isMasked } from '../../../base/masks.ts';
import { certificateAt, pathOf } from '../../../host/analysis/certificates.ts';
import { componentIn, machinesOf } from '../../../host/analysis/machine.ts';
import type { Certificate, Facts } from '../../../model/facts.ts';
import { hasGap } from '../listed/listed-kubeadm-fields.ts';
import { controlPlanePods, nodeNameOf } from '../pods.ts';

/** The SANs of the API server certificate, for each node whose certificate was read and is from kubeadm. */
export function readCertificateNames(facts: Partial<Facts>): Map<string, readonly string[]> {
	const { untrusted, chain: [served] = [] } = facts.kubernetesCertificates?.handshake ?? {};
	const names = new Map<string, readonly string[]>();
	if (untrusted === undefined && isOfKubeadm(served)) {
		// Any node can answer behind a load balancer. kubeadm puts the name of its node into each certificate.
		const [node, other] = controlPlanePods(facts.pods?.objects ?? [], 'kube-apiserver')
			.flatMap(pod => nodeNameOf(pod) ?? [])
			.filter(name => served.names.includes(name));
		if (node !== undefined && other === undefined) {
			names.set(node, served.names);
		}
	}
	for (const { name, state } of machinesOf(facts.hosts ?? [])) {
		const { certificate } = certificateAt(state, pathOf(componentIn(state, 'kube-apiserver'), 'tls-cert-file')) ?? {};
		if (isOfKubeadm(certificate)) {
			names.set(state.nodeName ?? name, certificate.names);
		}
	}
	return names;
}

function isOfKubeadm(certificate: Certificate | undefined): certificate is Certificate {
	return certificate?.subject === 'CN=kube-apiserver';
}

/** `wanted` is an item of `certSANs`. A masked name can be any other. */
export function lacksName(names: readonly string[], wanted: string): boolean {
	return (
		wanted !== '' &&
		!hasGap(wanted) &&
		![wanted, ...names].some(each => isMasked(each)) &&
		!isNamed(canonicalHost(wanted), names)
	);
}
