import { configCheck } from '../../analysis/config-check.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { problemAtSettings } from '../../schema/setting-problem.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, settingOf } from '../../schema/components.ts';

const methods = ['initial-cluster', 'discovery', 'discovery-endpoints', 'discovery-srv'];

/** etcd does not start with more than one discovery method. */
export default configCheck({
	id: 'config/etcd-discovery-conflict',
	title: 'etcd has conflicting discovery settings',
	remedy: 'Keep only one of initial-cluster, discovery, discovery-endpoints and discovery-srv.',
	severity: 'error',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of effectiveComponents(root, around, 'etcd')) {
			const given = methods
				.map(way => settingOf(process, way))
				.filter(setting => setting !== undefined && setting.text !== '');
			const [first, second] = given;
			const problem =
				first &&
				second &&
				problemAtSettings([second, first], t('"{0}" and "{1}" cannot be used together.', first.flag, second.flag));
			if (problem) {
				yield problem;
			}
		}
	},
});
