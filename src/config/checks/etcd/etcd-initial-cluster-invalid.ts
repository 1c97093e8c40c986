import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { findMemberListProblems } from '../../schema/etcd/initial-cluster.ts';
import { processKinds, settingOf } from '../../schema/components.ts';

/** The list must contain this member with the peer URL that it advertises. */
export default configCheck({
	id: 'config/etcd-initial-cluster-invalid',
	title: 'initial-cluster does not match this member',
	remedy: 'List every member once as name=peer URL. For this member, use its name and its initial-advertise-peer-urls.',
	// Source: etcd's ServerConfig.VerifyBootstrap and advertiseMatchesCluster.
	severity: 'error',
	kinds: [...processKinds, 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const process of effectiveComponents(root, around, 'etcd')) {
			yield* findMemberListProblems(process);
			const state = settingOf(process, 'initial-cluster-state');
			if (process.origin === 'etcd-config' && state?.text !== undefined && !['new', 'existing'].includes(state.text)) {
				yield problemAt(state.site, t('"{0}" is not valid. Use "new" or "existing".', state.text));
			}
		}
	},
});
