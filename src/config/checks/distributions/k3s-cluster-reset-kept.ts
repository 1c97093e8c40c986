import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, deleteFix, fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** This option removes all other servers from the cluster. In a file, it would do so at every start. */
export default configCheck({
	id: 'config/k3s-cluster-reset-kept',
	title: 'cluster-reset is set in a K3s or RKE2 configuration file',
	remedy: 'Remove cluster-reset from the file, and use it only on the command line for a single restore.',
	severity: 'error',
	kinds: ['k3s'],
	*each(root) {
		const site = fieldAt(root, 'cluster-reset');
		if (site && booleanOf(site)) {
			yield problemAt(site, t('At its next start, this server becomes the only member of a new cluster.'), {
				part: 'key',
				fix: deleteFix(t('Remove "{0}"', 'cluster-reset'), site),
			});
		}
	},
});
