import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** RKE2 does not start with an unknown profile. Profiles with a version in their name are from old releases. */
export default configCheck({
	id: 'config/rke2-profile-unknown',
	title: 'Unknown RKE2 profile',
	remedy: 'Set "cis", or "etcd" to protect only the etcd files. Both need an etcd user on the host.',
	// Source: the documentation of RKE2, "CIS Hardening Guide".
	severity: 'warning',
	kinds: ['k3s'],
	*each(root) {
		const profile = scalarOf(fieldAt(root, 'profile'));
		if (profile && !['', 'cis', 'etcd'].includes(profile.text)) {
			yield problemAt(profile, t('RKE2 supports the profiles "cis" and "etcd", not "{0}".', profile.text));
		}
	},
});
