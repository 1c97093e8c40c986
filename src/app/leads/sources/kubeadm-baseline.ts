import { kubeletDefaults } from '../../../config/upgrade/kubelet-settings.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import { isOfClusterConfiguration, renderKubeadmPods } from '../../../kubernetes/analysis/components/kubeadm-pods.ts';
import type { Facts } from '../../../model/facts.ts';
import { isMasked } from '../../../base/masks.ts';
import { installationOf } from '../../../procedures/find-installation.ts';
import { ownAlias } from '../compare-sheets.ts';
import type { Baseline, Sheet } from '../lead-source.ts';
import { describeMount, listFlags } from './settings.ts';

/** What kubeadm writes to the kubelet's file, besides zero values. Source: `componentconfigs/kubelet.go` of kubeadm. */
const kubelet: Baseline = {
	values: kubeletDefaults,
	isComplete: (key, value) =>
		!/^(?:0s?|)$/.test(value) &&
		!/^(?:apiVersion|kind|authentication\.x509\..*|cgroupDriver|clusterD\w+|containerRuntimeEndpoint|resolvConf)$/.test(
			key,
		),
	isLoose: true,
};

const kubeletFlags: Baseline = {
	values: new Map(),
	isComplete: key =>
		!/^--(?:(?:bootstrap-)?kubeconfig|config|container-runtime-endpoint|pod-infra-container-image)$/.test(key),
	isLoose: true,
};

/** What kubeadm generates for a sheet, from the ClusterConfiguration of the cluster or else from its defaults. */
export function readKubeadmBaseline(facts: Partial<Facts>, { node, component, kind }: Sheet): Baseline | undefined {
	const machine = machinesOf(facts.hosts ?? []).find(({ name }) => name === node);
	const fields = facts.kubeadmConfig?.config?.fields;
	// Only the API server can show that such a node is one of OpenShift or Talos.
	const isOfKubeadm = machine?.state.distribution === 'kubeadm' && installationOf(facts, node).kind === 'kubeadm';
	if (machine ? !isOfKubeadm : !fields) {
		return undefined;
	}
	if (component === 'kubelet') {
		return { 'kubelet-config': kubelet, flags: kubeletFlags }[kind];
	}
	const isPod =
		machine?.state.components.every(each => each.component !== component || each.supervisor === 'static-pod') ?? true;
	const pod =
		isPod && ['flags', 'manifest'].includes(kind)
			? renderKubeadmPods(facts).find(({ name }) => name === component)
			: undefined;
	if (!pod) {
		return undefined;
	}
	if (kind === 'flags') {
		const flags = listFlags(Object.fromEntries(pod.flags.map(({ name, value }) => [name, value])));
		const isKnown = (key: string): boolean => fields !== undefined || !isOfClusterConfiguration(key);
		return {
			values: new Map(flags.map(([key, value]) => [key, isKnown(key) ? readKnown(value) : undefined])),
			isComplete: isKnown,
		};
	}
	// These lists are not among the fields of the configuration.
	const isExtended = Object.keys(fields ?? {}).some(key => /extra(?:Volumes|Envs)/.test(key));
	return {
		values: new Map([
			['command', component],
			['hostNetwork', 'true'],
			['image', component === 'etcd' ? undefined : readKnown(pod.image.value)],
			...pod.volumes.flatMap(({ name, hostPath, mountPath, isReadOnly, isOptional }) => [
				[`volumes ${name}`, isOptional ? undefined : hostPath] as const,
				[`volumeMounts ${name}`, isOptional ? undefined : describeMount(mountPath, isReadOnly)] as const,
			]),
			...pod.probes.map(
				({ name, value }) => [`${name}Probe.httpGet.path`, /\/\/[^/]*(\/.*)/.exec(value)?.[1]] as const,
			),
		]),
		isComplete: key =>
			/^resources\.limits|runAs/.test(key) || (!isExtended && /^(?:env|volumes|volumeMounts) /.test(key)),
	};
}

function readKnown(value: string): string | undefined {
	const text = value.replaceAll('<loopback address>', '127.0.0.1').replace(/<node (?:address|name)>/g, ownAlias);
	return isMasked(text) || text.replaceAll(ownAlias, '').includes('<') ? undefined : text;
}
