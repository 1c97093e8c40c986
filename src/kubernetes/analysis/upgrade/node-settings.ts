import { isSecretName } from '../../../base/secrets.ts';
import { rootOf } from '../../../config/analysis/config-tree.ts';
import { createDocument } from '../../../config/analysis/plain-tree.ts';
import { readConfiguration } from '../../../config/kubeadm/configuration.ts';
import { buildPatchedPods } from '../../../config/patches/apply-patches.ts';
import { findLostSettings, type LostSetting } from '../../../config/upgrade/lost-settings.ts';
import { rebuildConfiguration } from '../../../config/upgrade/rebuild-configuration.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { conditionOf, fieldOf, textOf, type KubeadmConfig, type KubeObject } from '../../../model/kubernetes.ts';
import { controlPlanePods } from '../pods.ts';

/** A value of a ConfigMap in kube-system. */
export function readSystemConfig(configMaps: readonly KubeObject[], name: string, key: string): string | undefined {
	return textOf(
		configMaps.find(({ metadata }) => metadata.name === name && metadata.namespace === 'kube-system'),
		'data',
		key,
	);
}

export function isOfClusterApi(nodes: readonly KubeObject[]): boolean {
	return nodes.some(node => textOf(node, 'metadata', 'annotations', 'cluster.x-k8s.io/machine') !== undefined);
}

export interface PodLosses {
	readonly pod: KubeObject;
	readonly settings: readonly LostSetting[];
	/** The fields of the configuration do not show whether it has these. */
	readonly undecided: readonly LostSetting[];
}

/** What each static pod has beyond the configuration of its cluster. A setting of a pod that fails can be its fault, and is left out. */
export function findPodLosses(
	{ fields }: KubeadmConfig,
	pods: readonly KubeObject[],
	patches?: readonly ConfigDocument[],
): PodLosses[] {
	const cluster = createDocument('kubeadm/ClusterConfiguration', rebuildConfiguration(fields));
	const written = buildPatchedPods(readConfiguration([cluster], {}, patches)).map(pod => ({ ...pod, isOpen: false }));
	// The fields have no secret or empty value, and only the last one of a repeated flag.
	const mayBeKept = ({ component, kind, name, items }: LostSetting): boolean => {
		const isListed = written.some(
			pod => pod.name === component && pod.flags.some(flag => flag.name === name && flag.setting),
		);
		return kind === 'flag' && (isSecretName(name) || items[0]?.['value'] === '' || (items.length > 1 && isListed));
	};
	return controlPlanePods(pods)
		.filter(pod => conditionOf(pod, 'Ready')?.status === 'True')
		.map(pod => {
			const manifest = createDocument('static-pod', { spec: fieldOf(pod, 'spec') });
			const all = findLostSettings(rootOf(manifest), written);
			return { pod, settings: all.filter(each => !mayBeKept(each)), undecided: all.filter(mayBeKept) };
		});
}
