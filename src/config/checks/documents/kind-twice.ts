import { memoize } from '../../../base/memoize.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { isReadByKubeadm } from '../../analysis/kubeadm-bundle.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { t } from '../../../base/localize.ts';

/** kubeadm accepts only one document of each kind. */
export default configCheck({
	id: 'config/kind-twice',
	title: 'File contains two documents of the same kind',
	remedy: 'Keep only one of them, or move the other to a separate file.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/', 'other/'],
	wholes: true,
	*each(root, { bundle }) {
		const name = nameOf(root.document);
		const first = firstOfEach(bundle).get(name);
		if (first && first.id !== root.document.id && isReadByKubeadm(bundle) && name !== '') {
			yield problemAt(fieldAt(root, 'kind') ?? root, t('This file already contains a {0}.', name));
		}
	},
});

function nameOf({ kind }: ConfigDocument): string {
	return kind.split('/')[1] ?? '';
}

/** Cached, because every document of a bundle needs it. */
const firstOfEach = memoize(
	(bundle: readonly ConfigDocument[]) => new Map(bundle.toReversed().map(document => [nameOf(document), document])),
);
