import { configCheck } from '../../analysis/config-check.ts';
import { deleteFix, fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { generatedKinds, listGeneratedApis } from '../../schema/kind-patches.ts';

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
		if (!generatedKinds.includes(kind.text)) {
			const meant = nearest(kind.text, generatedKinds);
			const problem = problemAt(kind, t('kind does not generate a document of the kind "{0}".', kind.text), {
				severity: 'error',
				fix: meant === undefined ? undefined : setFix(t('Use "{0}"', meant), kind, meant),
				remedy: t('Use one of: {0}.', generatedKinds.join(', ')),
			});
			yield withSuggestion(problem, meant);
		}
		const site = fieldAt(root, 'apiVersion');
		const written = listGeneratedApis(kubernetes ?? targets.kubernetes);
		if (site && apiVersion.startsWith('kubeadm.k8s.io/') && !written.includes(apiVersion)) {
			yield problemAt(site, t('For this Kubernetes version, kind generates {0}.', written.join(', ')), {
				fix: deleteFix(t('Remove "{0}"', 'apiVersion'), site),
			});
		}
	},
});
