import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { countCommonFolders, fileOf } from '../analysis/belonging-together.ts';
import { isWhole } from '../analysis/config-check.ts';
import { rootOf, textAt } from '../analysis/config-tree.ts';

/** Whether kubeadm writes this document on a node. */
export function isWrittenByKubeadm(document: ConfigDocument): boolean {
	if (document.kind === 'static-pod') {
		const read = (...path: readonly string[]): string | undefined => textAt(rootOf(document), 'metadata', ...path);
		// Other installers give their etcd the same labels. kubeadm's annotation has https, whatever the flags say.
		const isOtherEtcd =
			read('labels', 'component') === 'etcd' &&
			read('annotations', 'kubeadm.kubernetes.io/etcd.advertise-client-urls')?.startsWith('https://') !== true;
		return !document.isPart && read('labels', 'tier') === 'control-plane' && !isOtherEtcd;
	}
	return (
		document.kind === 'kubelet/KubeletConfiguration' && /(?:^|[/\\])kubelet[/\\]config\.yaml$/.test(fileOf(document))
	);
}

const listClusters = memoize((documents: readonly ConfigDocument[]) =>
	documents.filter(
		document => document.kind === 'kubeadm/ClusterConfiguration' && isWhole(document) && document.errors.length === 0,
	),
);

/** More than these are a collection of examples. */
const maxCandidates = 5;

const nearestIn = memoize((documents: readonly ConfigDocument[]) =>
	memoize(({ folder = '' }: ConfigDocument): ConfigDocument[] => {
		const byCloseness = Map.groupBy(
			listClusters(documents),
			each => countCommonFolders(folder, each.folder ?? '') + Number(isAbove(each, folder)) / 2,
		);
		const nearest = byCloseness.get(Math.max(...byCloseness.keys())) ?? [];
		return nearest.length > maxCandidates ? [] : nearest;
	}),
);

/** The ClusterConfigurations that share most of their path with the file of a node. */
export function findNearestClusters(ofNode: ConfigDocument, documents: readonly ConfigDocument[]): ConfigDocument[] {
	return nearestIn(documents)(ofNode);
}

/** Whether a document is in a folder, or in one that contains it. */
export function isAbove({ folder: own = '' }: ConfigDocument, folder: string): boolean {
	return own === '' || countCommonFolders(own, folder) === countCommonFolders(own, own);
}
