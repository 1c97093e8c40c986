import { configCheck } from '../../analysis/config-check.ts';
import { deleteFix, fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { parseVersion, type Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

const kinds = [
	'ClusterConfiguration',
	'InitConfiguration',
	'JoinConfiguration',
	'KubeletConfiguration',
	'KubeProxyConfiguration',
];

/** kind applies a patch to generated documents with the same kind and API version. If none matches, the patch is ignored. */
export default configCheck({
	id: 'config/kind-patch-ignored',
	title: 'kind ignores a kubeadm patch',
	remedy: 'Remove apiVersion, so that the patch matches every version that kind generates.',
	// Source: pkg/internal/patch and pkg/cluster/internal/kubeadm of kind.
	severity: 'warning',
	kinds: ['kubeadm/', 'other/'],
	*each(root, { targets }) {
		const { isPart, apiVersion, kubernetes } = root.document;
		const kind = scalarOf(fieldAt(root, 'kind'));
		// Documents in Cluster API objects have no kind or API version.
		if (!isPart || !kind || root.document.isUnfinished) {
			return;
		}
		if (!kinds.includes(kind.text)) {
			const meant = nearest(kind.text, kinds);
			const message =
				meant === undefined
					? t('kind does not generate a document of the kind "{0}".', kind.text)
					: t('kind does not generate a document of the kind "{0}". Did you mean {1}?', kind.text, meant);
			const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), kind, meant);
			yield problemAt(kind, message, { severity: 'error', fix });
		}
		const site = fieldAt(root, 'apiVersion');
		const written = writtenFor(parseVersion(kubernetes ?? targets.kubernetes ?? ''));
		if (site && apiVersion.startsWith('kubeadm.k8s.io/') && !written.includes(apiVersion)) {
			yield problemAt(site, t('For this Kubernetes version, kind generates {0}.', written.join(', ')), {
				fix: deleteFix(t('Remove "{0}"', 'apiVersion'), site),
			});
		}
	},
});

/** API versions that kind generates for a Kubernetes version; all current ones if it is not known. */
function writtenFor(version: Version | undefined): string[] {
	const names = !version
		? ['v1beta2', 'v1beta3', 'v1beta4']
		: [version.minor < 23 ? 'v1beta2' : version.minor < 36 ? 'v1beta3' : 'v1beta4'];
	return names.map(name => `kubeadm.k8s.io/${name}`);
}
