import { memoize } from '../../base/memoize.ts';
import { fieldAt, rootOf } from '../analysis/config-tree.ts';
import { kubernetesIn } from '../analysis/kubernetes-in.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { parseVersion, type Version } from '../../base/version.ts';
import { etcdTagFor, newestKubernetes } from './kubernetes-versions.ts';

export interface Target {
	readonly version: Version;
	/** Source of the version: the file, a user setting, or the newest one by default. */
	readonly source: 'file' | 'setting' | 'newest';
}

/** The Kubernetes version for the documents of a bundle. */
export function kubernetesOf(bundle: readonly ConfigDocument[], targets: Targets): Target {
	const reported = versionIn(bundle);
	const set = parseVersion(targets.kubernetes ?? '');
	return reported
		? { version: reported, source: 'file' }
		: set
			? { version: set, source: 'setting' }
			: { version: newestKubernetes, source: 'newest' };
}

/** Cached: half of the rules need it for every document. */
const versionIn = memoize(firstOf);

function firstOf(bundle: readonly ConfigDocument[]): Version | undefined {
	for (const document of bundle) {
		const version = kubernetesIn(document);
		if (version) {
			return version;
		}
	}
	return undefined;
}

/** The etcd version that kubeadm runs for a ClusterConfiguration. */
export function etcdOf(cluster: ConfigDocument, around: Surroundings): Target | undefined {
	const tag = fieldAt(rootOf(cluster), 'etcd', 'local', 'imageTag');
	if (tag?.node.kind === 'scalar' && tag.node.type !== 'null') {
		const version = tag.node.opaque ? undefined : parseVersion(tag.node.text);
		return version && { version, source: 'file' };
	}
	const set = parseVersion(around.targets.etcd ?? '');
	if (set) {
		return { version: set, source: 'setting' };
	}
	// Reads other documents only if this one has no version, so that cached results stay valid.
	const own = kubernetesIn(cluster);
	const kubernetes: Target = own ? { version: own, source: 'file' } : kubernetesOf(around.bundle, around.targets);
	if (cluster.isPart && kubernetes.source === 'newest') {
		return undefined;
	}
	const version = parseVersion(etcdTagFor(kubernetes.version) ?? '');
	return version && { version, source: kubernetes.source };
}
