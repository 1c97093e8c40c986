import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { t } from '../../../base/localize.ts';
import { apiServerKinds, type Component, settingOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import type { Setting } from '../../schema/settings.ts';
import { completedUrls } from '../../schema/etcd/etcd-values.ts';

const files = ['etcd-cafile', 'etcd-certfile', 'etcd-keyfile'];

/** The API server stores all data in etcd. Without a valid endpoint, it does not start or does not become ready. */
export default configCheck({
	id: 'config/apiserver-etcd-servers-invalid',
	title: 'etcd-servers of the API server is invalid',
	remedy: 'Set etcd-servers to https://HOST:2379, and set etcd-cafile, etcd-certfile and etcd-keyfile.',
	// Source: EtcdOptions.Validate of k8s.io/apiserver.
	severity: 'error',
	kinds: apiServerKinds,
	fixIsRemedy: true,
	*each(root, around) {
		for (const server of effectiveComponents(root, around, 'kube-apiserver')) {
			const servers = settingOf(server, 'etcd-servers');
			// Other rules judge the fields that kubeadm derives it from.
			if (servers?.text !== undefined && !servers.source) {
				yield* judge(server, servers, servers.text);
			} else if (!servers && server.container && !server.isPartial && server.settings.length > 0) {
				yield problemAt(server.container, t('The API server does not start without "etcd-servers".'), {
					part: 'key',
				});
			}
		}
	},
});

function* judge(server: Component, setting: Setting, text: string): Generator<Outcome> {
	const { site } = setting;
	const hasFiles = files.some(flag => settingOf(server, flag) !== undefined);
	for (const item of text.split(',')) {
		const url = parseUrl(item);
		if (!url || !['http', 'https', 'unix', 'unixs'].includes(url.scheme)) {
			const whole = hasFiles ? completedUrls('etcd-servers', text, 'https') : undefined;
			const fix =
				whole === undefined ? undefined : flagFix(t('Use "{0}"', whole), server, setting, setting.flag, whole);
			yield problemAt(site, t('"{0}" does not start with http:// or https://.', item), { fix });
		} else if (url.scheme.startsWith('unix')) {
			continue;
		} else if (url.port === '2380') {
			yield problemAt(site, t('Port 2380 is the etcd peer port. The default client port is 2379.'));
		} else if (url.scheme === 'http' && hasFiles) {
			yield problemAt(site, t('"{0}" uses plain HTTP, so the certificates are ignored.', item), {
				severity: 'warning',
			});
		} else if (url.scheme === 'https' && !hasFiles && !server.isPartial) {
			yield problemAt(site, t('{0} uses HTTPS, but no certificates are set.', item), { severity: 'warning' });
		}
	}
}
