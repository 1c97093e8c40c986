import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { isMasked } from '../../../base/masks.ts';
import { namesOf } from '../../../base/name-list.ts';
import { compareVersions, parseVersion, type Version } from '../../../base/version.ts';
import { typeOfFlag } from '../../../config/schema/flags/kubernetes-flags.ts';
import { check } from '../../../engine/check.ts';
import type { ComponentSpec, Facts } from '../../../model/facts.ts';
import type { Anchor, Problem } from '../../../model/finding.ts';
import { conditionOf, type KubeadmConfig, type KubeObject } from '../../../model/kubernetes.ts';
import { isManagedCluster } from '../../../procedures/find-place.ts';
import { localOf } from '../../../procedures/installation.ts';
import { composed, type Remedy } from '../../../procedures/remedy.ts';
import { howToRollOut } from '../../../procedures/rollout-remedies.ts';
import { lacksName, readCertificateNames } from '../../analysis/kubeadm/certificate-names.ts';
import {
	isLeftOut,
	lacksSetting,
	listExtraSettings,
	type ExtraSetting,
} from '../../analysis/kubeadm/extra-settings.ts';
import { isFieldLeftOut, isRead, lacksField, listKubelets } from '../../analysis/kubeadm/running-kubelets.ts';
import { isListedKubeadmValue } from '../../analysis/listed/listed-kubeadm-fields.ts';
import { componentOf, flagsOf, imageOf, imageVersionOf, nodeNameOf } from '../../analysis/pods.ts';
import { seenPods } from '../../analysis/seen-pods.ts';
import { findPendingOverrides, isOfClusterApi } from '../../analysis/upgrade/node-settings.ts';

const howToGetFile: Remedy = at =>
	localOf(at)
		? ''
		: forFrontEnd({
				commandLine: t('If you have no such file, save the configuration from the ConfigMap as one.'),
				editor: t('If you have no such file, run Edit Cluster Configuration.'),
			});

/**
 * A change of kubeadm's ConfigMaps reaches a node only when it joins or is upgraded. Until then, the setting is not in effect.
 * Certificates and kubelets are compared as far as they were read.
 */
export default check({
	id: 'kubernetes/kubeadm-setting-not-running',
	title: 'kubeadm setting is configured but not running',
	remedy: composed(howToRollOut, howToGetFile, 'If you do not want the setting, remove it from the ConfigMap.'),
	severity: 'warning',
	needs: ['kubeadmConfig', 'pods'],
	uses: ['nodes', 'hosts', 'kubeletAccess', 'kubernetesCertificates', 'apiServerVersion', 'manifests'],
	acceptsPartial: 'kube-system',
	*run(facts) {
		const { config } = facts.kubeadmConfig;
		if (!config) {
			yield { notApplicable: t('The cluster has no kubeadm-config ConfigMap.') };
			return;
		}
		if (isOfClusterApi(facts.nodes?.objects ?? []) || isManagedCluster(facts)) {
			yield { notApplicable: t('Cluster API or a provider configures these nodes.') };
			return;
		}
		const pods = yield* seenPods(facts.pods.objects);
		const version = parseVersion(config.fields['kubernetesVersion'] ?? '');
		const missing = [
			...findInPods(config, listSettledPods(pods, version)),
			...findInCertificates(config, facts),
			...findInKubelets(config, facts, version),
		];
		for (const { nodes, owner, setting, configMap, ...details } of missing.filter(each => each.nodes.length > 0)) {
			yield {
				message: t(
					'Configured, but not running on {0}: {1} lacks {2} from the ConfigMap {3}.',
					namesOf(nodes),
					owner,
					setting,
					configMap,
				),
				subject: { kind: 'cluster' },
				...details,
			};
		}
	},
});

interface Missing extends Pick<Problem, 'anchor' | 'remedy' | 'data'> {
	/** Empty if no node lacks it. */
	readonly nodes: readonly string[];
	readonly owner: string;
	readonly setting: string;
	readonly configMap: string;
}

/** A pod that fails has another problem first, and a node with another version gets the settings with its upgrade. */
function listSettledPods(pods: readonly KubeObject[], version: Version | undefined): KubeObject[] {
	const upgrading = pods.flatMap(pod => {
		const own = componentOf(pod) === 'etcd' ? undefined : imageVersionOf(imageOf(pod));
		return own && version && compareVersions(own, version) !== 0 ? [nodeNameOf(pod)] : [];
	});
	return pods.filter(pod => conditionOf(pod, 'Ready')?.status === 'True' && !upgrading.includes(nodeNameOf(pod)));
}

function findInPods({ fields }: KubeadmConfig, pods: readonly KubeObject[]): Missing[] {
	const pending = new Map(pods.map(pod => [pod, findPendingOverrides(fields, pod).map(({ path }) => path)]));
	return listExtraSettings(fields).map(extra => {
		const { component, kind, name, path } = extra;
		const lacking = pods.filter(
			pod => componentOf(pod) === component && (lacksSetting(pod, extra) || pending.get(pod)?.includes(path)),
		);
		const isRisky = lacking.some(pod => isLeftOut(extra, flagsOf(pod)[name]));
		const remedy = describeUnknownFlag(extra) ?? (isRisky ? describeLeftOut() : undefined);
		return {
			nodes: lacking.flatMap(pod => nodeNameOf(pod) ?? []),
			owner: component,
			setting: describeSetting(extra),
			configMap: 'kubeadm-config',
			anchor: anchorAt(path),
			data: { program: component, [kind]: name },
			...(remedy !== undefined && { remedy }),
		};
	});
}

function describeSetting({ kind, name, path, value }: ExtraSetting): string {
	if (kind === 'flag') {
		return isListedKubeadmValue(path, value) && !isMasked(value) ? `--${name}=${value}` : `--${name}`;
	}
	return kind === 'variable' ? t('the variable {0}', name) : t('the volume "{0}"', name);
}

function describeUnknownFlag({ component, kind, name }: ExtraSetting): string | undefined {
	return kind === 'flag' && typeOfFlag(component, name) === undefined
		? t(
				'Quorum does not know this flag, and {0} does not start with an unknown one. Check its name, and correct or remove it in the ConfigMap before the next join or upgrade.',
				component,
			)
		: undefined;
}

function describeLeftOut(): string {
	return t(
		'A rollout leaves this setting out, because it can lower security or needs a migration. The next join or upgrade applies it. If you do not want that, remove it from the ConfigMap.',
	);
}

function findInCertificates({ fields }: KubeadmConfig, facts: Partial<Facts>): Missing[] {
	const path = 'apiServer.certSANs';
	const certificates = [...readCertificateNames(facts)];
	return [...new Set(fields[path]?.split(', '))].map(name => ({
		nodes: certificates.filter(([, names]) => lacksName(names, name)).map(([node]) => node),
		owner: t('the API server certificate'),
		setting: t('the SAN {0}', name),
		configMap: 'kubeadm-config',
		anchor: anchorAt(path),
		data: { program: 'kube-apiserver', san: name },
	}));
}

/** A file without the field is not its place. */
function anchorAt(path: string): Anchor {
	return { kind: 'flag', component: 'kubeadm', flags: [path], running: {} };
}

/** A kubelet of another minor version gets the settings with its upgrade. */
function findInKubelets(
	{ kubeletFields = {} }: KubeadmConfig,
	facts: Partial<Facts>,
	version: Version | undefined,
): Missing[] {
	const kubelets = listKubelets(facts).filter(each => isRead(each) && (!version || each.minor === version.minor));
	return Object.entries(kubeletFields).map(([field, value]) => {
		const anchor = findKubeletAnchor(field, facts.manifests ?? []);
		return {
			nodes: kubelets.filter(kubelet => lacksField(kubelet, field, value)).map(({ node }) => node),
			owner: t('the kubelet'),
			setting: `"${field}: ${value}"`,
			configMap: 'kubelet-config',
			data: { program: 'kubelet', field },
			...(anchor && { anchor }),
			...(isFieldLeftOut(field, value) && { remedy: describeLeftOut() }),
		};
	});
}

function findKubeletAnchor(field: string, manifests: readonly ComponentSpec[]): Anchor | undefined {
	const [first = '', ...rest] = field.split('.');
	const spec = manifests.find(({ kubeletKeys }) => kubeletKeys?.includes(first));
	// The name of an eviction signal has a dot.
	const path = first.startsWith('eviction') && rest.length > 0 ? [first, rest.join('.')] : [first, ...rest];
	return spec && { kind: 'field', document: spec.document, path, part: 'key' };
}
