import type { ConfigDocument } from '../../model/facts.ts';
import { memoize } from '../../base/memoize.ts';
import { parseVersion, type Version } from '../../base/version.ts';
import { fieldAt, isSet, rootOf, textAt } from './config-tree.ts';

/** The Kubernetes version that a document specifies for itself and others. */
export const kubernetesIn = memoize((document: ConfigDocument): Version | undefined => {
	const root = rootOf(document);
	const around = parseVersion(document.kubernetes ?? '');
	if (around) {
		return around;
	}
	const text =
		document.kind === 'kind/Cluster'
			? /:v(\d+\.\d+\.\d+)/.exec(textAt(root, 'nodes', 0, 'image') ?? '')?.[1]
			: document.kind === 'kubeadm/ClusterConfiguration'
				? textAt(root, 'kubernetesVersion')
				: undefined;
	return parseVersion(text ?? '');
});

/** Whether a document specifies its Kubernetes version with a placeholder, or with a label such as `stable`. */
export function hasOpenVersion(document: ConfigDocument): boolean {
	const isOpen =
		document.kind === 'kubeadm/ClusterConfiguration' && isSet(fieldAt(rootOf(document), 'kubernetesVersion'));
	return (isOpen || document.kubernetes !== undefined) && kubernetesIn(document) === undefined;
}
