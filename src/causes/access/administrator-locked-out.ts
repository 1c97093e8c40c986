import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual, onHost } from '../../model/action.ts';

const group = 'kubeadm:cluster-admins';

/** The API server denies admin.conf of kubeadm everything. The user of super-admin.conf needs no binding, and can repair it. */
export default manualCause({
	id: 'kubernetes/administrator-locked-out',
	title: 'Administrator has no permissions',
	needs: [],
	explains: ['kubernetes/administrator-denied'],
	*find(_facts, findings) {
		const host = t('the first control plane node');
		const asSuperAdmin = ['kubectl', '--kubeconfig=/etc/kubernetes/super-admin.conf'];
		const binding = ['clusterrolebinding', group];
		yield {
			effect: t('The administrator has no permissions'),
			because: t('the ClusterRoleBinding {0} or its ClusterRole cluster-admin is missing or changed', group),
			evidence: findings.map(({ message }) => message),
			action: [
				manual(t('Check that it gives the ClusterRole cluster-admin to the group {0}.', group), {
					host,
					calls: [onHost(...asSuperAdmin, 'get', ...binding, '--output=wide')],
				}),
				manual(t('If it is missing, create it.'), {
					warning: t('If it was deleted because admin.conf has leaked, this gives that file its permissions back.'),
					host,
					calls: [onHost(...asSuperAdmin, 'create', ...binding, '--clusterrole=cluster-admin', `--group=${group}`)],
				}),
			],
			impact: 'api-server',
			layer: 'admission',
			// Without RBAC, no binding counts.
			followsFrom: other => other.id === 'host/api-access-fails' && other.proposed.location !== undefined,
		};
	},
});
