import { t } from '../../base/localize.ts';
import { parseVersion } from '../../base/version.ts';
import type { Targets } from '../../model/facts.ts';
import { etcdTagFor, kubeadmApis, newestKubernetes } from '../schema/kubernetes-versions.ts';
import { tabStop, withTabStops, type Completion } from './completion-item.ts';
import type { Cursor } from './cursor.ts';

/** The fields that contain a Kubernetes version, by kind of document. */
const versionFields: Readonly<Record<string, string>> = {
	'kubeadm/ClusterConfiguration': 'kubernetesVersion',
	'cluster-api/KubeadmControlPlane': 'spec.version',
	'cluster-api/MachineDeployment': 'spec.template.spec.version',
	'cluster-api/Cluster': 'spec.topology.version',
};

/** The first minor version with kubeadm's API v1beta3. */
const oldestMinor = 22;

/**
 * The version from the settings, then the Kubernetes releases that accept the document, the newest first. The tables have no
 * patch releases, so the patch number is selected for typing. Undefined for other fields.
 */
export function kubernetesVersionsAt({ site: { document, path } }: Cursor, targets: Targets): Completion[] | undefined {
	const field = versionFields[document.kind];
	if (field !== path.join('.') && !(field === 'kubernetesVersion' && path.at(-1) === field)) {
		return undefined;
	}
	const { since = oldestMinor, refused = Infinity } = kubeadmApis[document.apiVersion] ?? {};
	const items: Completion[] = [];
	const set = parseVersion(targets.kubernetes ?? '');
	if (set && set.minor >= since && set.minor < refused) {
		const label = `v${set.major}.${set.minor}.${set.patch}`;
		items.push({ label, kind: 'value', insert: label, detail: t('from the settings') });
	}
	for (let minor = Math.min(newestKubernetes.minor, refused - 1); minor >= since; minor--) {
		const label = `v1.${minor}.0`;
		const etcd = etcdTagFor({ major: 1, minor, patch: 0 })?.replace(/\.\d+-\d+$/, '');
		if (label !== items[0]?.label) {
			const detail = etcd === undefined ? '' : `etcd ${etcd}`;
			items.push({ label, kind: 'value', ...withTabStops(`v1.${minor}.${tabStop(1, '0')}`), detail });
		}
	}
	return items.map(item => ({ ...item, isProposal: true }));
}
