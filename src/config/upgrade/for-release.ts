import type { Version } from '../../base/version.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { rootOf, scalarOf } from '../analysis/config-tree.ts';
import { toConfigNode } from '../analysis/plain-tree.ts';
import { changeNode } from '../lint/repair-documents.ts';
import type { ParsedFile } from '../parse/manifest-set.ts';
import { readComponents } from '../schema/read-components.ts';
import { isWrittenByKubeadm } from './own-configuration.ts';

/**
 * A file as if it named another release, with its text and its positions unchanged. `etcdTag` is for the manifest that kubeadm
 * writes. Any other etcd keeps its version.
 */
export function readForRelease(file: ParsedFile, { minor, patch }: Version, etcdTag: string | undefined): ParsedFile {
	const kubernetes = `v1.${minor}.${patch}`;
	const convert = (document: ConfigDocument): ConfigDocument => {
		const replaceVersions = (tree: ConfigNode): ConfigNode =>
			readComponents(rootOf(document)).reduce((root, { name, versionSite }) => {
				const site = scalarOf(versionSite);
				const tag = name !== 'etcd' ? kubernetes : isWrittenByKubeadm(document) ? etcdTag : undefined;
				const isUpgraded = site && tag !== undefined && name !== 'cloud-controller-manager';
				return isUpgraded
					? changeNode(root, site.path, () =>
							toConfigNode(site.text.replace(/(?<=^|:)v?\d+\.\d+\.\d+[^:/@]*(?=@|$)/, tag)),
						)
					: root;
			}, tree);
		const { root, withBranches } = document;
		return {
			...document,
			kubernetes,
			root: replaceVersions(root),
			...(withBranches && { withBranches: replaceVersions(withBranches) }),
		};
	};
	return { ...file, configs: file.configs.map(convert) };
}
