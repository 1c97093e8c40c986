import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, processKinds, settingOf } from '../../schema/components.ts';

/** Without this setting, clients and other members get "localhost" as the address. */
export default configCheck({
	id: 'config/etcd-advertise-missing',
	title: 'etcd does not advertise a client URL',
	remedy: 'Set advertise-client-urls to an address that clients can reach.',
	severity: 'error',
	kinds: processKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const listen = settingOf(process, 'listen-client-urls');
			if (listen && !settingOf(process, 'advertise-client-urls') && !process.isPartial) {
				const isFile = process.origin === 'etcd-config';
				const message = isFile
					? t('Without advertise-client-urls, etcd advertises http://localhost:2379 to clients.')
					: t('Without advertise-client-urls, etcd does not start.');
				yield problemAt(listen.nameSite, message, { part: listen.namePart, severity: isFile ? 'warning' : 'error' });
			}
		}
	},
});
