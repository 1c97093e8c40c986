import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { t } from '../../../base/localize.ts';
import { settingOf } from '../../schema/components.ts';
import { pairFix } from '../../schema/certificate-pair.ts';

/** A client certificate for etcd requires its private key. */
export default configCheck({
	id: 'config/apiserver-etcd-certificate-without-key',
	title: 'API server has an etcd client certificate without its key',
	remedy: 'Set etcd-certfile and etcd-keyfile together.',
	severity: 'error',
	kinds: ['static-pod', 'workload', 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const server of effectiveComponents(root, around, 'kube-apiserver')) {
			const settings = ['etcd-certfile', 'etcd-keyfile'].map(flag => settingOf(server, flag));
			const [only, ...others] = settings.filter(setting => setting !== undefined);
			if (only && others.length === 0 && (server.container || (server.pod && !server.isPartial))) {
				const missing = only.flag === 'etcd-certfile' ? 'etcd-keyfile' : 'etcd-certfile';
				const message = t('"{0}" is set without "{1}".', only.flag, missing);
				yield problemAt(only.nameSite, message, { part: only.namePart, fix: pairFix(only, missing) });
			}
		}
	},
});
