import { configCheck } from '../../analysis/config-check.ts';
import {
	fieldAt,
	problemAt,
	rootOf,
	scalarOf,
	setFix,
	sitesAt,
	textAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';

const superAdmin = '/etc/kubernetes/super-admin.conf';

/** The virtual IP must be there before kubeadm grants admin.conf its permissions, and kubeadm waits for the virtual IP. */
export default configCheck({
	id: 'config/kube-vip-kubeconfig',
	title: 'kube-vip uses a kubeconfig without permissions',
	remedy:
		'On the first control plane node, mount /etc/kubernetes/super-admin.conf until kubeadm init is complete. Then change back to admin.conf.',
	// Source: kube-vip issue 684; kubeadm writes super-admin.conf since 1.29.
	severity: 'warning',
	comparesFiles: true,
	kinds: ['pod'],
	*each(root, { documents, targets }) {
		const isVip = sitesAt(root, ['spec', 'containers', '*', 'image']).some(image =>
			/kube-vip/.test(scalarOf(image)?.text ?? ''),
		);
		const paths = isVip ? sitesAt(root, ['spec', 'volumes', '*', 'hostPath', 'path']) : [];
		const path = paths.map(scalarOf).find(each => each?.text.endsWith('/admin.conf'));
		if (!path) {
			return;
		}
		if (root.document.isPart) {
			yield* inControlPlane(path, documents);
			return;
		}
		const clusters = documents.filter(({ kind }) => kind === 'kubeadm/ClusterConfiguration').map(rootOf);
		const version = parseVersion(clusters.map(versionOf).find(text => text !== undefined) ?? targets.kubernetes ?? '');
		if (version && version.minor >= 29) {
			yield problemAt(path, t('Since Kubernetes 1.29, admin.conf has no permissions until kubeadm init is complete.'), {
				fix: setFix(t('Use "{0}"', superAdmin), path, superAdmin),
			});
		}
	},
});

/** The manifest is in the files of a KubeadmControlPlane. Machines that join have no super-admin.conf, so there is no fix. */
function* inControlPlane(path: Site, documents: readonly ConfigDocument[]): Generator<Problem> {
	const { document } = path;
	const owner = documents.slice(0, documents.indexOf(document)).findLast(({ kind }) => kind.startsWith('cluster-api/'));
	const isHandled = JSON.stringify(owner?.root ?? '').includes('super-admin');
	const minor = parseVersion(document.kubernetes ?? '')?.minor ?? 0;
	if (owner?.kind.startsWith('cluster-api/KubeadmControlPlane') && !isHandled && minor >= 29) {
		yield problemAt(path, t('Since Kubernetes 1.29, admin.conf has no permissions until kubeadm init is complete.'), {
			remedy: t(
				'In preKubeadmCommands, change this path to /etc/kubernetes/super-admin.conf, but only if /run/kubeadm/kubeadm.yaml exists. Change it back in postKubeadmCommands.',
			),
		});
	}
}

function versionOf(cluster: Site): string | undefined {
	return fieldAt(cluster, 'kubernetesVersion') && textAt(cluster, 'kubernetesVersion');
}
