import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';

const versions = ['TLS1.2', 'TLS1.3'];

/** etcd supports TLS 1.2 and 1.3. The cipher suites of TLS 1.3 cannot be configured. */
export default configCheck({
	id: 'config/etcd-tls-versions',
	title: 'etcd TLS version settings are invalid',
	remedy:
		'Use TLS1.2 or TLS1.3. The minimum must not be higher than the maximum. Do not set cipher suites if the minimum is TLS1.3.',
	severity: 'error',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const least = settingOf(process, 'tls-min-version');
			const most = settingOf(process, 'tls-max-version');
			const unknown = [least, most].find(
				each => each?.text !== undefined && each.text !== '' && !versions.includes(each.text),
			);
			if (unknown) {
				yield problemAt(unknown.site, t('"{0}" is not a TLS version that etcd supports.', unknown.text ?? ''));
			} else if (least?.text === 'TLS1.3' && most?.text === 'TLS1.2') {
				yield problemAt(most.site, t('The maximum TLS version is lower than the minimum.'));
			}
			const suites = settingOf(process, 'cipher-suites');
			if (least?.text === 'TLS1.3' && suites && suites.text !== '') {
				yield problemAt(suites.nameSite, t('etcd rejects cipher suites if only TLS 1.3 is allowed.'), {
					part: suites.namePart,
				});
			}
		}
	},
});
