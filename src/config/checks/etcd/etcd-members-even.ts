import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, itemSites, problemAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, processKinds, settingOf } from '../../schema/components.ts';

/** Four members tolerate one failure, the same as three, but one more member can fail. */
export default configCheck({
	id: 'config/etcd-members-even',
	title: 'Number of etcd members is even',
	remedy: 'Use three or five members.',
	severity: 'info',
	kinds: [...processKinds, 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		const endpoints = fieldAt(root, 'etcd', 'external', 'endpoints');
		const count = endpoints ? itemSites(endpoints).length : 0;
		if (endpoints && count > 0 && count % 2 === 0) {
			yield evenAt(endpoints, count);
		}
		for (const process of etcdProcessesOf(root, around)) {
			const cluster = settingOf(process, 'initial-cluster');
			const names = new Set((cluster?.text ?? '').split(',').flatMap(pair => /^\s*([^=\s]+)=/.exec(pair)?.[1] ?? []));
			// A joining member lists only the members at that time; there can be more now.
			const isJoining = settingOf(process, 'initial-cluster-state')?.text === 'existing';
			if (cluster && !isJoining && names.size > 0 && names.size % 2 === 0) {
				yield evenAt(cluster.site, names.size);
			}
		}
	},
});

function evenAt(site: Site, count: number) {
	const tolerated = count / 2 - 1;
	return problemAt(site, t('With {0} members, {1} can fail: no more than with {2}.', count, tolerated, count - 1));
}
