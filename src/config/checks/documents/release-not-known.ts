import { t } from '../../../base/localize.ts';
import { compareVersions, formatVersion, minorOf, parseVersion, type Version } from '../../../base/version.ts';
import { isNewerThanKnown, newestReleases } from '../../../etcd/analysis/known-bugs.ts';
import type { Problem } from '../../../model/finding.ts';
import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { entriesOf, problemAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { componentKinds, componentsOf, etcdKinds } from '../../schema/components.ts';
import { isNewerEtcd } from '../../schema/etcd/etcd-flags.ts';
import { newestKubernetes } from '../../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/** The fields with a Kubernetes version that belong to no single component, by kind or group. */
const versionFields: Readonly<Record<string, readonly string[]>> = {
	'cluster-api': ['spec.version', 'spec.topology.version', 'spec.template.spec.version'],
	'kind/Cluster': ['nodes.*.image'],
	'kubeadm/UpgradeConfiguration': ['apply.kubernetesVersion', 'plan.kubernetesVersion', 'diff.kubernetesVersion'],
	kubespray: ['kube_version'],
};

const ofKubernetes = ['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'kubescheduler/', 'kind/'];

/** A newer release can refuse flags, feature gates and fields that lint accepts, and can have bugs that lint does not list. */
export default configCheck({
	id: 'config/release-not-known',
	title: 'Release is newer than this version of Quorum',
	remedy: 'Update Quorum, or compare the file with the release notes.',
	severity: 'info',
	kinds: [...ofKubernetes, ...componentKinds, ...etcdKinds, 'cluster-api/'],
	*each(root, around) {
		for (const { name, version, site } of listVersions(root, around)) {
			const problem = name === 'etcd' ? judgeEtcd(version) : judgeKubernetes(version);
			if (problem) {
				const place = site ?? entriesOf(root)[0] ?? root;
				yield { ...problemAt(place, problem.message, { part: site ? 'value' : 'key' }), ...problem };
			}
		}
	},
});

interface UsedVersion {
	readonly name?: string;
	readonly version: Version;
	/** Missing if the version is from the settings, or from another file in the folder. */
	readonly site?: Site | undefined;
}

function* listVersions(root: Site, around: Surroundings): Generator<UsedVersion> {
	const { kind } = root.document;
	for (const site of textsAt(root, ...(versionFields[kind] ?? versionFields[kind.split('/')[0] ?? ''] ?? []))) {
		const version = parseVersion(site.text.split('@')[0]?.split(':').at(-1) ?? '');
		yield* version ? [{ version, site }] : [];
	}
	const { version: assumed, source } = kubernetesOf(around.bundle, around.targets);
	// Each cloud provider numbers its manager itself.
	const components = componentsOf(root, around).filter(({ name }) => name !== 'cloud-controller-manager');
	for (const { name, version, versionSite: site } of components) {
		yield* version && (site || name === 'etcd' || source === 'setting') ? [{ name, version, site }] : [];
	}
	if (source === 'setting' && ofKubernetes.some(group => kind.startsWith(group))) {
		yield { version: assumed };
	}
}

type Unknown = Pick<Problem, 'message' | 'data'>;

function judgeKubernetes(version: Version): Unknown | undefined {
	const isNewer = compareVersions({ ...version, patch: 0 }, newestKubernetes) > 0;
	return isNewer ? withoutTables(`Kubernetes ${minorOf(version)}`, minorOf(newestKubernetes)) : undefined;
}

function judgeEtcd(version: Version): Unknown | undefined {
	if (isNewerEtcd(version)) {
		return withoutTables(`etcd ${minorOf(version)}`, newestReleases.at(-1) ?? '');
	}
	const text = formatVersion(version);
	const message = t('etcd {0} is newer than this version of Quorum. Its known bugs are not listed.', text);
	return isNewerThanKnown(version) ? { message, data: { release: `etcd ${text}` } } : undefined;
}

function withoutTables(release: string, newest: string): Unknown {
	const message = t(
		'Quorum does not know {0}, so it can miss flags, feature gates and fields that this release has removed. It knows releases up to {1}.',
		release,
		newest,
	);
	return { message, data: { release } };
}
