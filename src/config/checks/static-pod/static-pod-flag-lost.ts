import type { ConfigDocument } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, rootOf, type Site } from '../../analysis/config-tree.ts';
import { readWithPatches, type Configuration } from '../../kubeadm/configuration.ts';
import { canHideFields } from '../../kubeadm/value.ts';
import { folderOf } from '../../parse/document.ts';
import { buildPatchedPods, findPatched } from '../../patches/apply-patches.ts';
import { readComponents } from '../../schema/read-components.ts';
import { describeKeeping, keepSettingsFix, listCommon } from '../../upgrade/keep-settings.ts';
import { describeKeepingField, findLostFields, readKubeletFields } from '../../upgrade/kubelet-settings.ts';
import { describeLoss, findLostSettings } from '../../upgrade/lost-settings.ts';
import { findNearestClusters, isAbove, isWrittenByKubeadm } from '../../upgrade/own-configuration.ts';

/** `kubeadm upgrade` writes the manifests and the file of the kubelet again from its configuration. Manual changes are lost. */
export default configCheck({
	id: 'config/static-pod-flag-lost',
	title: 'Next kubeadm upgrade undoes a setting',
	remedy: 'Add it to the configuration of kubeadm, or to a kubeadm patch.',
	severity: 'warning',
	comparesFiles: true,
	kinds: ['static-pod', 'kubelet/KubeletConfiguration'],
	*each(root, around) {
		if (!isWrittenByKubeadm(root.document)) {
			return;
		}
		const { documents, targets } = around;
		const clusters = findNearestClusters(root.document, documents);
		const configurations = clusters.map(cluster =>
			readWithPatches(
				documents.filter(({ bundle }) => bundle === cluster.bundle),
				targets,
				documents,
			),
		);
		const [first = [], ...others] = configurations.map(each =>
			(root.document.kind === 'static-pod' ? judgePod : judgeKubelet)(root, each, documents),
		);
		const isOwn =
			others.length === 0 &&
			clusters.every(each => isAbove({ ...each, folder: folderOf(each.folder ?? '') }, root.document.folder ?? ''));
		const isCertain = isOwn && configurations.every(each => each.isCertain);
		for (const { fix, ...problem } of first.filter(({ message }) =>
			others.every(all => all.some(each => each.message === message)),
		)) {
			yield { ...problem, ...(fix && others.length === 0 && { fix }), ...(!isCertain && { severity: 'info' }) };
		}
	},
});

function judgePod(root: Site, configuration: Configuration, documents: readonly ConfigDocument[]): Problem[] {
	const { cluster } = configuration;
	const findLost = (manifest: Site) => findLostSettings(manifest, buildPatchedPods(configuration));
	const all = findLost(root);
	const peers = (all.length > 0 ? documents : []).filter(
		each =>
			isWrittenByKubeadm(each) &&
			readComponents(rootOf(each))[0]?.name === all[0]?.component &&
			findNearestClusters(each, documents)[0] === cluster?.document,
	);
	const common = listCommon([all, ...peers.map(each => findLost(rootOf(each)))]);
	return all.map(lost =>
		problemAt(lost.site, describeLoss(lost), {
			remedy: describeKeeping(lost),
			fix: cluster && common.includes(lost) ? keepSettingsFix(lost, common, cluster) : undefined,
		}),
	);
}

function judgeKubelet(root: Site, configuration: Configuration): Problem[] {
	const patched = findPatched(configuration, 'kubeletconfiguration');
	const kept = patched ? patched.result && rootOf(patched.result) : configuration.kubelet;
	// Without this document, the settings of the cluster are only in its ConfigMap.
	const lost = kept && !canHideFields(kept) ? findLostFields(root, readKubeletFields(kept)) : [];
	return lost.map(({ site, message }) => problemAt(site, message, { part: 'key', remedy: describeKeepingField() }));
}
