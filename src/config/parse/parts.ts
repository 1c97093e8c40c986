import type { YamlValue } from './yaml/yaml-value.ts';

/** A document of another program that is embedded in a document. */
export interface Part {
	readonly value: YamlValue;
	/** Kind that determines the rules. */
	readonly kind: string;
	/** Kubernetes version of the parent document. */
	readonly kubernetes?: string;
}

const kinds: Readonly<Record<string, string>> = {
	clusterConfiguration: 'kubeadm/ClusterConfiguration',
	initConfiguration: 'kubeadm/InitConfiguration',
	joinConfiguration: 'kubeadm/JoinConfiguration',
};

/** Fields of Cluster API objects with kubeadm documents. */
const places: Readonly<Record<string, readonly string[]>> = {
	KubeadmControlPlane: ['spec', 'kubeadmConfigSpec'],
	KubeadmControlPlaneTemplate: ['spec', 'template', 'spec', 'kubeadmConfigSpec'],
	KubeadmConfig: ['spec'],
	KubeadmConfigTemplate: ['spec', 'template', 'spec'],
};

/** Embedded kubeadm documents; `versionFor` returns the version in related documents. */
export function kubeadmPartsOf(root: YamlValue, versionFor: (root: YamlValue) => string | undefined): Part[] {
	const isOurs = /^(?:controlplane|bootstrap)\.cluster\.x-k8s\.io\//.test(root.get('apiVersion')?.text() ?? '');
	const place = isOurs ? places[root.get('kind')?.text() ?? ''] : undefined;
	const version = place && (root.at('spec', 'version')?.text() ?? versionFor(root));
	return Object.entries(place ? kinds : {}).flatMap(([name, kind]) => {
		const value = root.at(...(place ?? []), name);
		return value ? [{ value, kind, ...(version !== undefined && { kubernetes: version }) }] : [];
	});
}

/** Files that Cluster API creates on control-plane machines. */
export function kubeadmFilesOf(root: YamlValue): YamlValue[] {
	const isOurs = /^(?:controlplane|bootstrap)\.cluster\.x-k8s\.io\//.test(root.get('apiVersion')?.text() ?? '');
	const place = isOurs ? places[root.get('kind')?.text() ?? ''] : undefined;
	const files = place ? (root.at(...place, 'files')?.items() ?? []) : [];
	return files.flatMap(file => file.get('content') ?? []);
}

/** Fast test whether `relatedVersions` needs a document. */
export function mayHaveVersion(text: string): boolean {
	return /\b(?:configRef|topology)["']?[ \t]*:/.test(text) && !/^kind: CustomResourceDefinition/m.test(text);
}

/** Finds the Kubernetes version for a template: that of all machines in these documents that use it, or else of their Cluster. */
export function relatedVersions(roots: readonly YamlValue[]): (root: YamlValue) => string | undefined {
	const ofCluster = roots.map(topologyVersionOf).find(version => version !== undefined);
	const machines = Map.groupBy(
		roots.flatMap(root => root.at('spec', 'template', 'spec') ?? []),
		spec => ['kind', 'name'].map(key => spec.at('bootstrap', 'configRef', key)?.text()).join(),
	);
	const versions = new Map(
		[...machines].map(([template, users]) => [template, new Set(users.map(spec => spec.get('version')?.text()))]),
	);
	return root => {
		const [version, ...others] =
			versions.get([root.get('kind')?.text(), root.at('metadata', 'name')?.text()].join()) ?? [];
		return others.length === 0 ? (version ?? ofCluster) : undefined;
	};
}

function topologyVersionOf(root: YamlValue): string | undefined {
	const isCluster = root.get('kind')?.text() === 'Cluster';
	return isCluster ? root.at('spec', 'topology', 'version')?.text() : undefined;
}

/** kubeadm patches in the configuration of a kind cluster, which are YAML in strings. */
export function kindPatchesOf(root: YamlValue): { readonly value: YamlValue; readonly kind?: string }[] {
	const isKind = /^kind\.(?:x-k8s\.io|sigs\.k8s\.io)\//.test(root.get('apiVersion')?.text() ?? '');
	const holders = isKind ? [root, ...(root.get('nodes')?.items() ?? [])] : [];
	return holders.flatMap(holder => [
		...(holder.get('kubeadmConfigPatches')?.items() ?? []).map(value => ({ value })),
		...(holder.get('kubeadmConfigPatchesJSON6902')?.items() ?? [])
			.flatMap(item => item.get('patch') ?? [])
			.map(value => ({ value, kind: 'json-patch' })),
	]);
}

/** Version in the image of a kind cluster's first node, such as `v1.31.2`. */
export function kindVersionOf(root: YamlValue): string | undefined {
	const image = root.at('nodes', 0, 'image')?.text() ?? '';
	return /:(v\d+\.\d+\.\d+)/.exec(image)?.[1];
}
