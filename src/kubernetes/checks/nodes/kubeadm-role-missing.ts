import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { kindAndName } from '../../analysis/managers/manager-words.ts';
import { subjectOfObject } from '../../analysis/problem.ts';
import { kubeadmRoleFacts, listKubeadmRepairs } from '../../analysis/roles/kubeadm-roles.ts';

/** Without the roles and bindings that kubeadm creates, no node can join or renew its certificate. Nothing fails until one tries. */
export default check({
	id: 'kubernetes/kubeadm-role-missing',
	title: 'kubeadm role or binding is missing',
	remedy:
		'Create it again, or copy it from a cluster of the same version. If you removed it on purpose, turn off this check.',
	severity: 'warning',
	needs: [...kubeadmRoleFacts, 'apiServerVersion'],
	*run(facts) {
		const repairs = listKubeadmRepairs(facts);
		if (!repairs) {
			yield { notApplicable: t('This cluster is not from a release of kubeadm that Quorum knows.') };
		}
		for (const { kind, object } of repairs ?? []) {
			const message = kind.startsWith('create-')
				? t('{0}, which kubeadm creates, is missing.', kindAndName(object))
				: t('{0} lacks a part of what kubeadm gives it.', kindAndName(object));
			yield { message, subject: subjectOfObject(object) };
		}
	},
});
