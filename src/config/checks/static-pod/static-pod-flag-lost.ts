import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, rootOf } from '../../analysis/config-tree.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';
import { argumentsAt } from '../../schema/settings.ts';
import { memoize } from '../../../base/memoize.ts';

/** Flags that any version of kubeadm writes to the etcd manifest. */
const written =
	/^(?:name|data-dir|(?:listen|advertise)-client-urls|(?:listen|initial-advertise)-peer-urls|listen-metrics-urls|initial-cluster(?:-state)?|(?:peer-)?(?:cert-file|key-file|trusted-ca-file|client-cert-auth)|snapshot-count|feature-gates|(?:experimental-)?watch-progress-notify-interval|experimental-initial-corrupt-check)$/;

/** `kubeadm upgrade` writes the manifest again from ClusterConfiguration and patches. Manual changes are lost. */
export default configCheck({
	id: 'config/static-pod-flag-lost',
	title: 'Next kubeadm upgrade removes an etcd flag',
	remedy: 'Add it to etcd.local.extraArgs in ClusterConfiguration, or to a kubeadm patch.',
	severity: 'info',
	comparesFiles: true,
	kinds: ['static-pod'],
	*each(root, around) {
		if (!fieldAt(root, 'metadata', 'annotations', 'kubeadm.kubernetes.io/etcd.advertise-client-urls')) {
			return;
		}
		const kept = keptIn(around.documents);
		if (!kept) {
			return;
		}
		for (const { settings } of etcdProcessesOf(root, around)) {
			for (const { flag, nameSite, namePart, isVariable } of settings) {
				if (!written.test(flag) && !kept.has(flag) && !isVariable) {
					yield problemAt(
						nameSite,
						t('"{0}" is not in ClusterConfiguration, from which kubeadm regenerates the manifest.', flag),
						{ part: namePart },
					);
				}
			}
		}
	},
});

/** Arguments for etcd in any ClusterConfiguration; undefined if there is none. */
const keptIn = memoize((documents: readonly ConfigDocument[]) => readKept(documents).names);

function readKept(documents: readonly ConfigDocument[]): { readonly names?: ReadonlySet<string> } {
	const clusters = documents.filter(({ kind }) => kind === 'kubeadm/ClusterConfiguration');
	const kept = clusters.flatMap(cluster => argumentsAt(fieldAt(rootOf(cluster), 'etcd', 'local', 'extraArgs')));
	return clusters.length > 0 ? { names: new Set(kept.map(({ flag }) => flag)) } : {};
}
