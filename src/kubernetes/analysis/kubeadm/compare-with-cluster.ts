import { t } from '../../../base/localize.ts';
import { isMasked } from '../../../base/masks.ts';
import { namesOf } from '../../../base/name-list.ts';
import { withoutKnownSecrets } from '../../../base/secrets.ts';
import { rootOf, sitesAt, scalarOf } from '../../../config/analysis/config-tree.ts';
import { isFixedSetting, listFixedChanges } from '../../../config/kubeadm/changed-fields.ts';
import { findLines, renderControlPlanes } from '../../../config/kubeadm/render.ts';
import type { Change, NodeChanges, RenderedComponent, RenderedControlPlane } from '../../../config/kubeadm/rendered.ts';
import { secretsOf } from '../../../config/lint/secrets.ts';
import { parseFile, type ParsedFile } from '../../../config/parse/index.ts';
import type { ConfigDocument, Facts } from '../../../model/facts.ts';
import type { KubeadmConfig } from '../../../model/kubernetes.ts';
import { isManagedCluster } from '../../../procedures/find-place.ts';
import { compareWithPods } from '../compare-with-pods.ts';
import { renderKubeadmPods } from '../components/kubeadm-pods.ts';
import { controlPlanePods, nodeNameOf } from '../pods.ts';
import { isOfClusterApi, readSystemConfig } from '../upgrade/node-settings.ts';
import { lacksName, readCertificateNames } from './certificate-names.ts';
import { compareWithKubelets } from './compare-with-kubelets.ts';
import { listExtraSettings } from './extra-settings.ts';
import { isRead, listKubelets } from './running-kubelets.ts';

/** A kubeadm file, and what kubeadm makes of it. */
export interface RenderedFile {
	readonly file: ParsedFile;
	readonly patches: readonly ParsedFile[];
	readonly controlPlanes: readonly RenderedControlPlane[];
}

export interface ClusterChanges {
	/** Sentences on what is compared, and what is not. */
	readonly notes: readonly string[];
	readonly nodes: readonly NodeChanges[];
}

const nothing: ClusterChanges = { notes: [], nodes: [] };

/** What a rollout of a file would change in its cluster. Undefined for a file of several control planes: none is known to be its. */
export function compareWithCluster(rendered: RenderedFile, facts: Partial<Facts>): ClusterChanges | undefined {
	const { file, patches } = rendered;
	const [controlPlane, other] = rendered.controlPlanes;
	if (!controlPlane || other) {
		return undefined;
	}
	const config = facts.kubeadmConfig?.config;
	const cluster = file.configs.find(({ kind, isPart }) => kind === 'kubeadm/ClusterConfiguration' && !isPart);
	const isManaged = isOfClusterApi(facts.nodes?.objects ?? []) || isManagedCluster(facts);
	const { notes, nodes } =
		config && cluster && !isManaged
			? compareAsRollout(file, cluster, config, facts)
			: compareWholePods(controlPlane, facts, describeNoRollout(isManaged, config));
	const secrets = [file, ...patches].flatMap(({ configs }) => configs).flatMap(secretsOf);
	const mask = ({ from, to, ...change }: Change): Change => ({
		...change,
		name: withoutKnownSecrets(change.name, secrets),
		...(from !== undefined && { from: withoutKnownSecrets(from, secrets) }),
		...(to !== undefined && { to: withoutKnownSecrets(to, secrets) }),
	});
	return { notes, nodes: nodes.map(node => ({ ...node, changes: node.changes.map(mask), kept: node.kept.map(mask) })) };
}

function describeNoRollout(isManaged: boolean, config: KubeadmConfig | undefined): string {
	if (isManaged) {
		return t('Cluster API or a provider configures these nodes.');
	}
	return config
		? t('The file has no complete ClusterConfiguration to roll out.')
		: t('The ConfigMap kubeadm-config was not read, so Quorum cannot say what a rollout changes.');
}

function compareWholePods(
	controlPlane: RenderedControlPlane,
	{ pods }: Partial<Facts>,
	reason: string,
): ClusterChanges {
	const nodes = compareWithPods(controlPlane, pods?.objects ?? []);
	return nodes.length === 0
		? nothing
		: { notes: [reason, t('All differences from the pods are marked, also manual changes on a node.')], nodes };
}

function compareAsRollout(
	file: ParsedFile,
	cluster: ConfigDocument,
	config: KubeadmConfig,
	facts: Partial<Facts>,
): ClusterChanges {
	const parts = [
		comparePods(file, cluster, config, facts),
		compareCertificates(file, cluster, config, facts),
		compareKubelets(file, config, facts),
	];
	const ofKubelets = parts
		.flatMap(({ nodes }) => nodes)
		.flatMap(({ changes }) => changes)
		.flatMap(({ kind, name }) => (kind === 'field' && isFixedSetting('kubelet', name) ? name : []));
	const refused = [...listFixedChanges(readFields(file, cluster), config.fields), ...new Set(ofKubelets)];
	if (refused.length > 0) {
		return { notes: [t('A rollout refuses this file, because it changes {0}.', refused.join(', '))], nodes: [] };
	}
	const hasOthers = file.configs.some(({ kind }) => /^kubeadm\/(?:Init|Join)|^kubeproxy\//.test(kind));
	const byNode = Map.groupBy(
		parts.flatMap(({ nodes }) => nodes),
		({ node }) => node,
	);
	return {
		notes: [
			t('Only what a rollout of this file changes is marked. Manual changes on a node stay.'),
			...(hasOthers ? [t('A rollout applies only the ClusterConfiguration and the KubeletConfiguration.')] : []),
			...parts.flatMap(({ notes }) => notes),
		],
		nodes: [...byNode].map(([node, own]) => ({
			node,
			components: own.flatMap(({ components }) => components),
			changes: own.flatMap(({ changes }) => changes),
			kept: own.flatMap(({ kept }) => kept),
		})),
	};
}

/** By their paths, also those with a secret. */
function readFields({ descriptions }: ParsedFile, { id }: ConfigDocument): Record<string, string> {
	const { settings = [] } = descriptions.find(each => each.document === id && each.component === 'kubeadm') ?? {};
	return Object.fromEntries(settings.flatMap(({ flag, value }) => (value === undefined ? [] : [[flag, value]])));
}

function comparePods(
	file: ParsedFile,
	cluster: ConfigDocument,
	config: KubeadmConfig,
	facts: Partial<Facts>,
): ClusterChanges {
	// Without the settings and patches of one node, as in the ConfigMap.
	const controlPlane = renderAlone({ ...file, configs: [cluster] }, config);
	const scope = {
		fields: config.fields,
		configured: renderConfigured(config, facts),
		extras: listExtraSettings(readFields(file, cluster)),
	};
	const nodes = controlPlane ? compareWithPods(controlPlane, facts.pods?.objects ?? [], scope) : [];
	const hasSecret = controlPlane?.components
		.flatMap(({ flags, environment }) => [...flags, ...environment])
		.some(({ value }) => isMasked(value));
	const notes = [
		...(nodes.length === 0 ? [t('No control plane pods found to compare with.')] : []),
		...(hasSecret ? [t('Secret values are hidden, and are not compared.')] : []),
	];
	return { notes, nodes };
}

function renderAlone(file: ParsedFile, { fields }: KubeadmConfig): RenderedControlPlane | undefined {
	const kubernetes = fields['kubernetesVersion'];
	const rendering = renderControlPlanes(file, kubernetes === undefined ? {} : { kubernetes });
	return 'controlPlanes' in rendering ? rendering.controlPlanes[0] : undefined;
}

/** A recording has only the fields of the ConfigMap, which lack repeated, empty and secret flags. */
function renderConfigured(config: KubeadmConfig, facts: Partial<Facts>): readonly RenderedComponent[] {
	const text = readSystemConfig(facts.configMaps?.objects ?? [], 'kubeadm-config', 'ClusterConfiguration') ?? '';
	return renderAlone(parseFile({ path: 'kubeadm-config', text }), config)?.components ?? renderKubeadmPods(facts);
}

/** A rollout keeps the SANs that a certificate has. One that was not read is taken to have those of the ConfigMap. */
function compareCertificates(
	file: ParsedFile,
	cluster: ConfigDocument,
	config: KubeadmConfig,
	facts: Partial<Facts>,
): ClusterChanges {
	const sites = sitesAt(rootOf(cluster), ['apiServer', 'certSANs', '*']);
	if (sites.length === 0) {
		return nothing;
	}
	const known = readCertificateNames(facts);
	const configured = config.fields['apiServer.certSANs']?.split(', ') ?? [];
	const servers = controlPlanePods(facts.pods?.objects ?? [], 'kube-apiserver').flatMap(pod => nodeNameOf(pod) ?? []);
	const nodes = servers.map((node): NodeChanges => {
		const changes = sites.flatMap((site): Change[] => {
			const name = scalarOf(site)?.text ?? '';
			return lacksName(known.get(node) ?? configured, name)
				? [{ component: 'kube-apiserver', kind: 'san', name, to: name, lines: findLines(file, [site]) }]
				: [];
		});
		return { node, components: [], changes, kept: [] };
	});
	const unread = servers.filter(node => !known.has(node));
	const note = t('The certificate on {0} was not read, so certSANs is compared with the ConfigMap.', namesOf(unread));
	return { notes: unread.length > 0 ? [note] : [], nodes };
}

function compareKubelets(file: ParsedFile, { kubeletFields }: KubeadmConfig, facts: Partial<Facts>): ClusterChanges {
	const document = file.configs.find(({ kind }) => kind === 'kubelet/KubeletConfiguration');
	if (!document) {
		return nothing;
	}
	if (!kubeletFields || !facts.nodes) {
		return {
			notes: [t('The kubelets are not compared: this needs the nodes and the ConfigMap kubelet-config.')],
			nodes: [],
		};
	}
	const kubelets = listKubelets(facts);
	const unread = kubelets.filter(each => !isRead(each)).map(({ node }) => node);
	const note = t('The kubelet on {0} was not read, so its settings are compared with the ConfigMap.', namesOf(unread));
	return {
		notes: unread.length > 0 ? [note] : [],
		nodes: compareWithKubelets(file, rootOf(document), kubeletFields, kubelets),
	};
}
