import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import { apiServerKinds, apiServersOf, settingOf } from '../../schema/components.ts';

/** This flag stores some resources, usually events, in another etcd. The API server does not start if it is malformed. */
export default configCheck({
	id: 'config/apiserver-etcd-overrides-malformed',
	title: 'etcd-servers-overrides is invalid',
	remedy:
		'Use the format group/resource#URL;URL, with commas between resources. Example: /events#https://10.0.0.1:2379.',
	// Source: EtcdOptions.Validate of k8s.io/apiserver.
	severity: 'error',
	kinds: apiServerKinds,
	*each(root, around) {
		for (const server of apiServersOf(root, around)) {
			const setting = settingOf(server, 'etcd-servers-overrides');
			const broken = (setting?.text ?? '').split(',').find(each => each !== '' && !isOverride(each));
			if (setting && broken !== undefined) {
				yield problemAt(setting.site, t('"{0}" does not have the format group/resource#URL;URL.', broken));
			}
		}
	},
});

function isOverride(text: string): boolean {
	const [what = '', urls, ...more] = text.split('#');
	return (
		urls !== undefined &&
		more.length === 0 &&
		what.split('/').length === 2 &&
		urls.split(';').every(url => /^https?$/.test(parseUrl(url)?.scheme ?? ''))
	);
}
