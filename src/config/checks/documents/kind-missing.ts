import { automaticIfSame } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, headerSuffix, isSet, problemAt, type Site } from '../../analysis/config-tree.ts';
import { hasKubeadmDocument, isReadByKubeadm } from '../../analysis/kubeadm-bundle.ts';
import type { Problem } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

/** kubeadm rejects a document without apiVersion and kind, even if it contains only comments. */
export default configCheck({
	id: 'config/kind-missing',
	title: 'Document has no kind or apiVersion',
	remedy: 'Set "apiVersion" and "kind", or remove the separator "---" that starts the document.',
	severity: 'error',
	kinds: [
		'empty',
		'other/',
		'kubeadm/',
		'kubelet/',
		'kubeproxy/',
		'apiserver/',
		'cluster-api/',
		'static-pod',
		'workload',
		'pod',
	],
	wholes: true,
	*each(root, around) {
		const { kind, apiVersion } = root.document;
		const isOwn = /^kube(?:adm|let|proxy)\//.test(kind);
		const isNamed = apiVersion !== '' && isSet(fieldAt(root, 'kind'));
		// Reads other documents only if there is a problem, so that results of most documents stay cached.
		if (isOwn && isNamed) {
			return;
		}
		const { bundle } = around;
		if (!isReadByKubeadm(bundle)) {
			return;
		}
		if (kind === 'empty') {
			yield emptyProblem(root);
		} else if (isNothing(root)) {
			yield problemAt(root, t('This document has no kind.'));
		} else if (!isOwn && isOfKubernetes(apiVersion) && (hasKubeadmDocument(bundle) || !apiVersion.includes('/'))) {
			yield problemAt(
				root,
				t('kubeadm does not accept documents of {0}. Use a separate file for kubeadm.', apiVersion),
				{
					part: 'key',
				},
			);
		} else if (entriesOf(root).length > 0 && !isSet(fieldAt(root, 'kind'))) {
			yield problemAt(fieldAt(root, 'kind') ?? root, t('This document has no kind.'), { part: 'key' });
		} else if (entriesOf(root).length > 0 && apiVersion === '') {
			const site = fieldAt(root, 'apiVersion') ?? fieldAt(root, 'kind') ?? root;
			yield problemAt(site, t('This document has no apiVersion.'), { part: 'key' });
		}
	},
});

/** A script can cut the file at its first separator, so comments above that one move, and the separator stays. */
function emptyProblem(root: Site): Problem {
	const { id } = root.document;
	const message = t('kubeadm reads this as a separate document without kind and apiVersion.');
	if (!id.endsWith(headerSuffix)) {
		const edits = [{ document: id, kind: 'deleteDocument' }] as const;
		return problemAt(root, message, { fix: { title: t('Remove the separator'), edits } });
	}
	const edits = [{ document: id, kind: 'moveBelowSeparator' }] as const;
	return problemAt(root, message, {
		remedy: t('Move the comment below the separator "---".'),
		fix: automaticIfSame(true, { title: t('Move the comment below the separator'), edits }),
	});
}

/** False for groups of other programs, such as `apps.sealos.io/v1beta1`: they read the file, and pass the rest to kubeadm. */
function isOfKubernetes(apiVersion: string): boolean {
	return /^(?:[a-z]+\/|[a-z.]+\.k8s\.io\/)?v\d/.test(apiVersion);
}

/** `null`, `{}`, a list or a scalar instead of fields; a document without content is `empty`. */
function isNothing({ node, document }: Site): boolean {
	const isBare =
		node.kind === 'map' && node.entries.length === 0 && document.kind === 'other/' && document.apiVersion === '';
	return isBare || node.kind === 'list' || (node.kind === 'scalar' && !node.opaque && node.text !== '');
}
