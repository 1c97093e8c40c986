import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, itemSites, problemAt, scalarOf, sitesAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** The v2 API does not show data of Kubernetes: the cluster seems empty. etcdctl 3.6 removed it. */
export default configCheck({
	id: 'config/etcdctl-api-old',
	title: 'etcdctl is set to use the v2 API',
	remedy: 'Remove ETCDCTL_API. The v3 API is the default since etcdctl 3.4 and the only API since 3.6.',
	severity: 'warning',
	kinds: ['etcd-environment', 'etcd-unit', 'static-pod', 'workload', 'pod'],
	*each(root) {
		for (const site of variablesIn(root)) {
			const scalar = scalarOf(site);
			if (scalar?.text === '2') {
				yield problemAt(scalar, t('The v2 API has been removed, and it never showed Kubernetes data.'));
			}
		}
	},
});

const name = 'ETCDCTL_API';

function variablesIn(root: Site): Site[] {
	const plain = [fieldAt(root, name), fieldAt(root, 'Service', 'Environment', name)];
	const lists = [['spec'], ['spec', 'template', 'spec']].flatMap(spec =>
		sitesAt(root, [...spec, 'containers', '*', 'env']),
	);
	const listed = lists
		.flatMap(itemSites)
		.filter(item => scalarOf(fieldAt(item, 'name'))?.text === name)
		.map(item => fieldAt(item, 'value'));
	return [...plain, ...listed].filter(site => site !== undefined);
}
