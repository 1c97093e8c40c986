import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { rootOf } from '../../config/analysis/config-tree.ts';
import { readWithPatches, type Configuration } from '../../config/kubeadm/configuration.ts';
import { lintParsed } from '../../config/lint/lint.ts';
import { locationOf } from '../../config/parse/location.ts';
import type { ParsedFile } from '../../config/parse/manifest-set.ts';
import { applyPatches, buildPatchedPods, findPatched } from '../../config/patches/apply-patches.ts';
import { findPatchDirectory, readPatchDirectory } from '../../config/patches/find-patches.ts';
import { listPatchSets } from '../../config/patches/patch-sets.ts';
import { findContainerChanges } from '../../config/upgrade/container-changes.ts';
import { describeKeeping, keepSettingsFix, listCommon } from '../../config/upgrade/keep-settings.ts';
import { readKubeletFields } from '../../config/upgrade/kubelet-settings.ts';
import { describeLoss } from '../../config/upgrade/lost-settings.ts';
import { findNearestClusters, isWrittenByKubeadm } from '../../config/upgrade/own-configuration.ts';
import { findingsOf } from '../../engine/report.ts';
import { componentIn, machinesOf } from '../../host/analysis/machine.ts';
import { componentOf, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { findPodLosses, type PodLosses } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { Fix } from '../../model/fix.ts';
import { describeUnseen, locateSite, toItem, type Upgrade, type UpgradeResult } from './upgrade.ts';
import { findPlace } from '../../procedures/find-place.ts';

/** The settings on the nodes that kubeadm will not write again. */
export function* checkUndone(upgrade: Upgrade): Generator<UpgradeResult> {
	const documents = upgrade.files.flatMap(({ configs }) => configs);
	const owners = documents.filter(({ kind, isPart }) => !isPart && !kind.includes('Upgrade'));
	for (const [directory, [owner]] of Map.groupBy(owners, readPatchDirectory)) {
		if (directory === undefined || !owner) {
			continue;
		}
		yield {
			stage: 'undone',
			severity: 'warning',
			message: t('kubeadm upgrade does not remember the patches in {0}.', directory),
			remedy: t('Give --patches to the upgrade of each node.'),
			...locateSite(findPatchDirectory(owner), upgrade),
		};
	}
	yield* upgrade.diagnosis ? checkCluster(upgrade) : checkFiles(upgrade.files, upgrade);
	yield* checkContainers(upgrade);
}

/** Variables, resources and probes. A change that several nodes have is reported at the first. */
function* checkContainers(upgrade: Upgrade): Generator<UpgradeResult> {
	const files = upgrade.diagnosis ? upgrade.clusterFiles : upgrade.files;
	const documents = files.flatMap(({ configs }) => configs);
	const ofUser = (upgrade.diagnosis ? listPatched(upgrade) : []).filter(each =>
		applyPatches(each).every(({ result }) => result),
	);
	const said = new Set<string>();
	for (const manifest of documents.filter(
		each => each.kind === 'static-pod' && !each.doubts && isWrittenByKubeadm(each),
	)) {
		const configurations = findNearestClusters(manifest, documents).map(cluster => readCluster(cluster, documents));
		const file = files.find(({ configs }) => configs.includes(manifest));
		if (configurations.length === 0 && upgrade.facts.kubeadmConfig?.config) {
			yield t('Variables, resources and probes of the manifests: this needs the text of the ClusterConfiguration.');
		}
		const withPatches = ofUser.map(({ patchFiles }) =>
			findContainerChanges(
				rootOf(manifest),
				configurations.map(each => ({ ...each, patchFiles })),
			),
		);
		for (const { site, message, ...change } of findContainerChanges(rootOf(manifest), configurations)) {
			const isKept = withPatches.some(left => !left.some(each => each.site.node === site.node));
			const remedy = isKept ? t('Give --patches to the upgrade of each node.') : change.remedy;
			const range = file?.documents.find(({ id }) => id === manifest.id)?.find(site.path, 'key');
			const location = file && range && locationOf({ path: file.source.path, ...range }, { files });
			if (!said.has(message)) {
				yield { stage: 'undone', severity: 'warning', message, remedy, ...(location && { location }) };
			}
			said.add(message);
		}
	}
}

function describeRest(): string {
	return t('Other manual changes of the manifests, such as removed flags, other containers and values of variables.');
}

function* checkFiles(files: readonly ParsedFile[], { settings, diagnosis }: Upgrade): Generator<UpgradeResult> {
	const documents = files.flatMap(({ configs }) => configs);
	const clusters = new Set(documents.filter(isWrittenByKubeadm).flatMap(each => findNearestClusters(each, documents)));
	if (clusters.size === 0) {
		yield t('Manual changes on the nodes: this needs their manifests and the ClusterConfiguration.');
		return;
	}
	const { report } = lintParsed(files, { settings, targets: {}, now: 0 });
	for (const { key: _key, ...finding } of findingsOf(report).filter(
		({ check }) => check === 'config/static-pod-flag-lost',
	)) {
		yield { ...toItem('undone', finding), severity: finding.severity === 'info' && !diagnosis ? 'warning' : 'error' };
	}
	yield {
		stage: 'undone',
		severity: 'warning',
		message: t('kubeadm upgrades from the ConfigMaps kubeadm-config and kubelet-config, not from these files.'),
		remedy: t('Make sure that they have the same settings.'),
	};
	for (const { name } of [...clusters]
		.flatMap(cluster => buildPatchedPods(readCluster(cluster, documents)))
		.filter(({ isOpen }) => isOpen)) {
		yield t('Manual changes of {0}: its configuration has a part that is not known.', name);
	}
	yield describeRest();
}

function readCluster(cluster: ConfigDocument, documents: readonly ConfigDocument[]): Configuration {
	return readWithPatches(
		documents.filter(({ bundle }) => bundle === cluster.bundle),
		{},
		documents,
	);
}

/** One for each folder of patches among the user's files. */
function listPatched({ files }: Upgrade): Configuration[] {
	const documents = files.flatMap(({ configs }) => configs);
	return listPatchSets(documents, {}).map(({ configuration }) => configuration);
}

/** Whether one of the user's patches sets the same value. The cluster has no record of them. */
function isPatched({ data = {} }: Pick<Finding, 'data'>, upgrade: Upgrade): boolean {
	const { clusterFiles, facts } = upgrade;
	const config = facts.kubeadmConfig?.config;
	const kubelets = clusterFiles
		.flatMap(({ configs }) => configs)
		.filter(each => isWrittenByKubeadm(each) && each.kind !== 'static-pod');
	const isLostWith = (configuration: Configuration): boolean => {
		if (data['program'] === 'kubelet') {
			const read = (document: ConfigDocument | undefined) =>
				document && readKubeletFields(rootOf(document))[String(data['field'])];
			const { before, result } = findPatched(configuration, 'kubeletconfiguration') ?? {};
			return read(before) === read(result) || kubelets.some(each => (read(each) ?? read(result)) !== read(result));
		}
		const losses = config ? findPodLosses(config, facts.pods?.objects ?? [], configuration.patchFiles) : [];
		return losses.some(({ settings }) =>
			settings.some(({ component, kind, name }) => component === data['program'] && name === data[kind]),
		);
	};
	return listPatched(upgrade).some(configuration => !isLostWith(configuration));
}

function* checkCluster(upgrade: Upgrade): Generator<UpgradeResult> {
	const { diagnosis, facts } = upgrade;
	const id = 'kubernetes/upgrade-undoes-setting';
	const config = facts.kubeadmConfig?.config;
	const unseen = describeUnseen(upgrade, id, t('Manual changes on the nodes'));
	const losses = config ? findPodLosses(config, facts.pods?.objects ?? []) : [];
	if (!diagnosis || !config || unseen.length > 0 || losses.length === 0) {
		yield* unseen;
		yield* checkFiles([...upgrade.files, ...upgrade.clusterFiles], upgrade);
		return;
	}
	for (const finding of findingsOf(diagnosis).filter(({ check }) => check === id)) {
		const fix = findFix(finding, upgrade);
		yield {
			...toItem('undone', finding),
			...(isPatched(finding, upgrade)
				? { remedy: t('Give --patches to the upgrade of each node.') }
				: { severity: 'error', ...(fix && { fix }) }),
		};
	}
	yield* checkUnreadyPods(losses, upgrade);
	for (const { name, component } of losses.flatMap(({ undecided }) => undecided)) {
		yield t('Whether the ConfigMap kubeadm-config has each value of {0} of {1}.', `--${name}`, component);
	}
	const read = config.kubeletFields
		? machinesOf(facts.hosts ?? []).filter(
				({ state }) =>
					componentIn(state, 'kubelet')?.health?.outcome === 'ok' &&
					state.files.some(({ use }) => use === 'kubelet-config'),
			)
		: [];
	const unread = (facts.nodes?.objects ?? [])
		.map(({ metadata }) => metadata.name)
		.filter(node => !read.some(({ name, state }) => (state.nodeName ?? name) === node));
	if (unread.length > 0 && findPlace(facts)) {
		yield t('The files of the kubelet on {0}.', namesOf(unread));
	} else if (unread.length > 0) {
		yield forFrontEnd({
			commandLine: t('The files of the kubelet on {0}. To read them, use --ssh.', namesOf(unread)),
			editor: t('The files of the kubelet on {0}. To read them, run Check the Nodes first.', namesOf(unread)),
		});
	}
	yield describeRest();
}

/** The diagnosis leaves these out, because a setting can be the reason why its pod fails. An upgrade undoes them all the same. */
function* checkUnreadyPods(losses: readonly PodLosses[], upgrade: Upgrade): Generator<UpgradeResult> {
	const all = losses
		.filter(({ isReady }) => !isReady)
		.flatMap(({ pod, settings }) => settings.map(lost => ({ pod, lost })));
	for (const [message, same] of Map.groupBy(all, ({ lost }) => describeLoss(lost))) {
		const nodes = namesOf(same.map(({ pod }) => nodeNameOf(pod) ?? ''));
		yield* same.slice(0, 1).map(({ lost }): UpgradeResult => ({
			stage: 'undone',
			severity: 'warning',
			message: `${message} ${t('It is set on {0}, where the pod is not ready.', nodes)}`,
			remedy: isPatched({ data: { program: lost.component, [lost.kind]: lost.name } }, upgrade)
				? t('Give --patches to the upgrade of each node.')
				: `${t('First check whether this setting makes the pod fail.')} ${describeKeeping(lost)}`,
		}));
	}
}

/** Changes the one ClusterConfiguration that the user has for the cluster. */
function findFix({ data = {} }: Finding, { facts, files }: Upgrade): Fix | undefined {
	const config = facts.kubeadmConfig?.config;
	const [cluster, other] = files
		.flatMap(({ configs }) => configs)
		.filter(({ kind, isPart }) => kind === 'kubeadm/ClusterConfiguration' && !isPart);
	if (!config || !cluster || other) {
		return undefined;
	}
	const ofNodes = findPodLosses(config, facts.pods?.objects ?? [])
		.filter(({ pod }) => componentOf(pod) === data['program'])
		.map(({ settings }) => settings);
	const common = listCommon(ofNodes);
	const lost = common.find(({ kind, name }) => data[kind] === name);
	return lost && keepSettingsFix(lost, common, rootOf(cluster));
}
