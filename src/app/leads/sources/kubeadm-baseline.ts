import { memoize } from '../../../base/memoize.ts';
import { renderControlPlanes } from '../../../config/kubeadm/render.ts';
import type { RenderedComponent } from '../../../config/kubeadm/rendered.ts';
import { parseFile } from '../../../config/parse/index.ts';
import { kubeletDefaults } from '../../../config/upgrade/kubelet-settings.ts';
import { rebuildConfiguration } from '../../../config/upgrade/rebuild-configuration.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import { controlPlanePods, imageOf } from '../../../kubernetes/analysis/pods.ts';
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

/** Without the ClusterConfiguration, these can have any value. */
const ofCluster = /^--(?:service-cluster-ip-range|cluster-(?:cidr|name)|allocate-node-cidrs|service-account-issuer)$/;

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
			? renderPods(facts).find(({ name }) => name === component)
			: undefined;
	if (!pod) {
		return undefined;
	}
	if (kind === 'flags') {
		const flags = listFlags(Object.fromEntries(pod.flags.map(({ name, value }) => [name, value])));
		const isKnown = (key: string): boolean => fields !== undefined || !ofCluster.test(key);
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

const renderPods = memoize((facts: Partial<Facts>): readonly RenderedComponent[] => {
	const images = [
		...machinesOf(facts.hosts ?? []).flatMap(({ state }) => state.components.map(({ image }) => image ?? '')),
		...controlPlanePods(facts.pods?.objects ?? []).map(imageOf),
	].flatMap(
		image => /^(.+)\/kube-(?:apiserver|scheduler|controller-manager):(v[\w.-]+)$/.exec(image)?.slice(1).join(' ') ?? [],
	);
	const [usual] = [...Map.groupBy(images, image => image).values()].sort((a, b) => b.length - a.length);
	const [imageRepository, kubernetesVersion] = usual?.[0]?.split(' ') ?? [];
	const fields = facts.kubeadmConfig?.config?.fields ?? { imageRepository, kubernetesVersion };
	const config = rebuildConfiguration(fields);
	const rendering = renderControlPlanes(parseFile({ path: 'kubeadm.json', text: JSON.stringify(config) }), {});
	return 'controlPlanes' in rendering ? (rendering.controlPlanes[0]?.components ?? []) : [];
});
