import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';

const adminGroup = 'kubeadm:cluster-admins';

/** Since Kubernetes 1.29, admin.conf of kubeadm has its permissions from one ClusterRoleBinding. */
export default check({
	id: 'kubernetes/administrator-denied',
	title: 'Administrator has no permissions',
	remedy: 'Restore the ClusterRoleBinding of the administrators.',
	severity: 'error',
	needs: ['kubernetesCertificates', 'listAccess'],
	*run({ kubernetesCertificates: { client }, listAccess }) {
		if (!client?.subject.split(', ').includes(`O=${adminGroup}`)) {
			yield { notApplicable: t('This user is not in the group {0}.', adminGroup) };
		} else if (listAccess.isDenied) {
			yield {
				message: t('The user "{0}" may not list nodes, pods or namespaces.', client.subject),
				subject: { kind: 'cluster' },
			};
		}
	},
});
