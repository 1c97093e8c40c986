import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';

/** Whether a file has a kind that kubeadm reads. Cached, because each of its documents asks. */
export const isReadByKubeadm = memoize((bundle: readonly ConfigDocument[]): boolean =>
	bundle.some(({ kind }) => /^kube(?:adm|let|proxy)\//.test(kind)),
);

/** Whether a file has a whole document of kubeadm's own API. */
export const hasKubeadmDocument = memoize((bundle: readonly ConfigDocument[]): boolean =>
	bundle.some(({ kind, isPart }) => kind.startsWith('kubeadm/') && !isPart),
);
