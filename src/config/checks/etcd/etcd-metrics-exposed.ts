import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';

/** Metrics show the size, names and load of a cluster. Only Prometheus needs them. */
export default configCheck({
	id: 'config/etcd-metrics-exposed',
	title: 'etcd metrics are exposed on all addresses',
	remedy: 'Listen on an address that only the monitoring system can reach, or restrict the port with a firewall.',
	severity: 'info',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'listen-metrics-urls');
			if (setting && /http:\/\/(?:0\.0\.0\.0|\[::\])/.test(setting.text ?? '')) {
				yield problemAt(setting.site, t('Metrics are served over plain HTTP on all addresses of the node.'));
			}
		}
	},
});
