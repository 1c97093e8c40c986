import { hostOf } from '../../base/hosts.ts';
import type { RenderedComponent, RenderedSetting } from '../../config/kubeadm/rendered.ts';
import { machinesOf, type Machine } from '../../host/analysis/machine.ts';
import type { Knowledge } from '../../host/changes/propose/subject.ts';
import { isOfClusterConfiguration, renderKubeadmPods } from '../../kubernetes/analysis/components/kubeadm-pods.ts';
import { membershipOf } from '../../kubernetes/analysis/etcd/former-members.ts';
import type { Facts } from '../../model/facts.ts';

export function gatherKnowledge(facts: Partial<Facts>): Knowledge {
	return {
		machines: machinesOf(facts.hosts ?? []),
		lint: facts.fileErrors,
		members: membershipOf(facts).members,
		findKubeadmPod: (machine, component) => findKubeadmPod(machine, component, facts),
	};
}

function findKubeadmPod({ state }: Machine, component: string, facts: Partial<Facts>): RenderedComponent | undefined {
	const pod = renderKubeadmPods(facts).find(({ name }) => name === component);
	const names = state.certificates.flatMap(({ certificate }) => certificate?.names ?? []);
	// The certificate of the API server has the DNS domain from which kubeadm makes the issuer.
	const isKnown = ({ name, value }: RenderedSetting): boolean =>
		!isOfClusterConfiguration(`--${name}`) || names.includes(hostOf(value));
	return pod && !facts.kubeadmConfig?.config ? { ...pod, flags: pod.flags.filter(isKnown) } : pod;
}
