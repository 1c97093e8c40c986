import { memoize } from '../../../base/memoize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import {
	fieldAt,
	fieldsOf,
	isOpaque,
	isSet,
	itemSites,
	rootOf,
	scalarOf,
	type Site,
} from '../../analysis/config-tree.ts';

/** A control plane and its kubeadm configuration in a Cluster API document. */
export interface ControlPlane {
	readonly root: Site;
	readonly spec: Site;
	readonly kubeadm?: Site;
	/** v1beta2 has other field names and structures than v1beta1. */
	readonly isV1beta2: boolean;
	/** A patch: missing fields can exist in the patched document. */
	readonly isPatch: boolean;
	/** Part of a ClusterClass: replicas and version come from the Cluster. */
	readonly isTemplate: boolean;
}

export const controlPlaneKinds = ['cluster-api/KubeadmControlPlane', 'cluster-api/KubeadmControlPlaneTemplate'];

export const kubeadmKinds = [...controlPlaneKinds, 'cluster-api/KubeadmConfig', 'cluster-api/KubeadmConfigTemplate'];

export function controlPlaneOf(root: Site): ControlPlane | undefined {
	const isTemplate = root.document.kind.endsWith('Template');
	const spec = isTemplate ? fieldAt(root, 'spec', 'template', 'spec') : fieldAt(root, 'spec');
	const kubeadm = spec && fieldAt(spec, 'kubeadmConfigSpec');
	const reference = [
		'machineTemplate.infrastructureRef',
		'machineTemplate.spec.infrastructureRef',
		'infrastructureTemplate',
	];
	const hasMachines = spec && reference.some(path => fieldAt(spec, ...path.split('.')));
	const isPatch = spec !== undefined && !fieldAt(spec, 'version') && !(kubeadm && hasMachines);
	const isV1beta2 = root.document.apiVersion.endsWith('/v1beta2');
	return spec && { root, spec, ...(kubeadm && { kubeadm }), isV1beta2, isPatch: isPatch && !isTemplate, isTemplate };
}

/** The kubeadm configuration in any kind that has one. */
export function kubeadmSpecOf(root: Site): Site | undefined {
	switch (root.document.kind) {
		case 'cluster-api/KubeadmConfig':
			return fieldAt(root, 'spec');
		case 'cluster-api/KubeadmConfigTemplate':
			return fieldAt(root, 'spec', 'template', 'spec');
		default:
			return controlPlaneOf(root)?.kubeadm;
	}
}

export function hasExternalEtcd({ kubeadm }: ControlPlane): boolean {
	return isSet(kubeadm && fieldAt(kubeadm, 'clusterConfiguration', 'etcd', 'external'));
}

/** An integer field; undefined for other values and placeholders. */
export function integerAt(site: Site | undefined): number | undefined {
	const scalar = scalarOf(site);
	return scalar && /^-?\d{1,9}$/.test(scalar.text) ? Number(scalar.text) : undefined;
}

export function isSame(a: Site | undefined, b: Site | undefined): boolean {
	if (!a || !b) {
		return a === b;
	}
	const left = [...fieldsOf(a), ...itemSites(a)];
	const right = [...fieldsOf(b), ...itemSites(b)];
	return (
		a.node.kind === b.node.kind &&
		left.length === right.length &&
		(a.node.kind !== 'scalar' || b.node.kind !== 'scalar' || a.node.text === b.node.text) &&
		left.every((site, index) => {
			const step = site.path.at(-1);
			return isSame(site, typeof step === 'string' ? fieldAt(b, step) : right[index]);
		})
	);
}

/** The objects of each kind by their name, which is undefined for a placeholder. Cached, because each reference asks. */
export const objectsByKind = memoize(
	(documents: readonly ConfigDocument[]): ReadonlyMap<string, ReadonlyMap<string | undefined, readonly Site[]>> => {
		const kinds = Map.groupBy(documents, ({ kind }) => kind);
		return new Map([...kinds].map(([kind, same]) => [kind, Map.groupBy(same.map(rootOf), nameOf)]));
	},
);

function nameOf(root: Site): string | undefined {
	const name = fieldAt(root, 'metadata', 'name');
	return isOpaque(name) ? undefined : scalarOf(name)?.text;
}
