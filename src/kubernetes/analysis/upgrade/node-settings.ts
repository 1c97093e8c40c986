import { memoize } from '../../../base/memoize.ts';
import { isSecretName } from '../../../base/secrets.ts';
import { rootOf } from '../../../config/analysis/config-tree.ts';
import { createDocument } from '../../../config/analysis/plain-tree.ts';
import { parseExtraPath } from '../../../config/kubeadm/changed-fields.ts';
import { readConfiguration } from '../../../config/kubeadm/configuration.ts';
import type { StaticPod } from '../../../config/kubeadm/static-pods.ts';
import { buildPatchedPods } from '../../../config/patches/apply-patches.ts';
import { findLostSettings, type LostSetting } from '../../../config/upgrade/lost-settings.ts';
import { rebuildConfiguration } from '../../../config/upgrade/rebuild-configuration.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { conditionOf, fieldOf, textOf, type KubeadmConfig, type KubeObject } from '../../../model/kubernetes.ts';
import { isLeftOut, listExtraSettings, type ExtraSetting } from '../kubeadm/extra-settings.ts';
import { componentOf, controlPlanePods, flagsOf } from '../pods.ts';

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

type Fields = KubeadmConfig['fields'];

function buildPods(fields: Fields, patches?: readonly ConfigDocument[]): StaticPod[] {
	const cluster = createDocument('kubeadm/ClusterConfiguration', rebuildConfiguration(fields));
	return buildPatchedPods(readConfiguration([cluster], {}, patches)).map(pod => ({ ...pod, isOpen: false }));
}

const buildWithAndWithoutExtras = memoize((fields: Fields) => {
	const plain = Object.entries(fields).filter(([path]) => !parseExtraPath(path));
	return { configured: buildPods(fields), plain: buildPods(Object.fromEntries(plain)) };
});

function compareWith(pod: KubeObject, written: readonly StaticPod[]): LostSetting[] {
	return findLostSettings(rootOf(createDocument('static-pod', { spec: fieldOf(pod, 'spec') })), written);
}

function isAbout(lost: LostSetting, { component, kind, name }: ExtraSetting): boolean {
	return lost.component === component && lost.kind === kind && lost.name === name;
}

/** The settings of a configuration that replace a value of kubeadm which the pod still has. A rollout applies them. */
export function findPendingOverrides(fields: Fields, pod: KubeObject): ExtraSetting[] {
	const extras = listExtraSettings(fields).filter(({ component }) => component === componentOf(pod));
	if (extras.length === 0) {
		return [];
	}
	const { configured, plain } = buildWithAndWithoutExtras(fields);
	const [differing, ofNode] = [compareWith(pod, configured), compareWith(pod, plain)];
	return extras.filter(
		extra =>
			differing.some(each => isAbout(each, extra)) &&
			!ofNode.some(each => isAbout(each, extra)) &&
			!isLeftOut(extra, flagsOf(pod)[extra.name]),
	);
}

export interface PodLosses {
	readonly pod: KubeObject;
	/** A setting of a pod that is not ready can be its fault. */
	readonly isReady: boolean;
	readonly settings: readonly LostSetting[];
	/** The fields of the configuration do not show whether it has these. */
	readonly undecided: readonly LostSetting[];
}

/** What each static pod has beyond the configuration of its cluster. */
export function findPodLosses(
	{ fields }: KubeadmConfig,
	pods: readonly KubeObject[],
	patches?: readonly ConfigDocument[],
): PodLosses[] {
	const written = buildPods(fields, patches);
	// The fields have no secret or empty value, and only the last one of a repeated flag.
	const mayBeKept = ({ component, kind, name, items }: LostSetting): boolean => {
		const isListed = written.some(
			pod => pod.name === component && pod.flags.some(flag => flag.name === name && flag.setting),
		);
		return kind === 'flag' && (isSecretName(name) || items[0]?.['value'] === '' || (items.length > 1 && isListed));
	};
	return controlPlanePods(pods).map(pod => {
		const pending = findPendingOverrides(fields, pod);
		const all = compareWith(pod, written).filter(lost => !pending.some(extra => isAbout(lost, extra)));
		const isReady = conditionOf(pod, 'Ready')?.status === 'True';
		return { pod, isReady, settings: all.filter(each => !mayBeKept(each)), undecided: all.filter(mayBeKept) };
	});
}
