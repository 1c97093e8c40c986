import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';

/** After a restore to an older revision, a running API server lists objects that no longer exist, and its watches miss changes. */
export default check({
	id: 'kubernetes/cache-newer-than-etcd',
	title: 'API server cache is newer than etcd',
	remedy: onControlPlane(
		'Restart kube-apiserver on each control plane node, one at a time, then the controllers and kubelets. For the next restore, use --bump-revision and --mark-compacted.',
	),
	severity: 'error',
	needs: ['cacheSample'],
	*run({ cacheSample }) {
		const newer = cacheSample.find(({ cached, stored }) => cached > stored);
		if (newer) {
			yield {
				message: t(
					'The Lease {0} has revision {1} in the cache of the API server, but {2} in etcd.',
					newer.name,
					newer.cached,
					newer.stored,
				),
				subject: { kind: 'cluster' },
			};
		} else if (cacheSample.length === 0) {
			yield { unknown: t('No Lease in kube-system could be compared.'), missing: ['cacheSample'] };
		}
	},
});
