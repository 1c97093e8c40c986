import type { SourceFile } from '../../config/parse/source.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { hostFilesOf } from '../../host/host-files.ts';
import { controlPlanePods, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { readSystemConfig } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { Facts } from '../../model/facts.ts';
import { fieldOf } from '../../model/kubernetes.ts';

const configMaps = {
	'kubeadm-config': 'ClusterConfiguration',
	'kubelet-config': 'kubelet',
	'kube-proxy': 'config.conf',
};

/** The settings of a cluster as files for lint: its ConfigMaps, the files of its hosts, and the static pods of other nodes. */
export function listClusterFiles(facts: Partial<Facts>): SourceFile[] {
	const stored = Object.entries(configMaps).flatMap(([name, key]) => {
		const text = readSystemConfig(facts.configMaps?.objects ?? [], name, key);
		return text?.includes('apiVersion') ? { path: `ConfigMap/kube-system/${name}`, text } : [];
	});
	const read = machinesOf(facts.hosts ?? []).filter(({ state }) => state.files.some(({ use }) => use === 'manifest'));
	const pods = controlPlanePods(facts.pods?.objects ?? [])
		.filter(pod => !read.some(({ name, state }) => (state.nodeName ?? name) === nodeNameOf(pod)))
		.map(pod => {
			const { name, namespace, labels, annotations } = pod.metadata;
			const manifest = {
				apiVersion: 'v1',
				kind: 'Pod',
				metadata: { name, namespace, labels, annotations },
				spec: fieldOf(pod, 'spec'),
			};
			return { path: `Pod/${namespace}/${name}`, text: JSON.stringify(manifest, undefined, 2) };
		});
	return [...stored, ...[...hostFilesOf(facts)].map(([path, { text }]) => ({ path, text })), ...pods];
}
