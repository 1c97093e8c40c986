import { configCheck } from '../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, textAt } from '../analysis/config-tree.ts';
import { parseUrl } from '../../base/formats/url.ts';
import { t } from '../../base/localize.ts';
import { type Component, etcdProcessesOf, settingOf } from '../schema/components.ts';
import { switchOf } from '../analysis/go-scalar.ts';

/** The kubelet restarts a member if its probe fails, and a probe of the wrong port always fails. */
export default configCheck({
	id: 'config/static-pod-probe-elsewhere',
	title: 'Probe uses a port where etcd does not listen',
	remedy: 'Set the probe to the host, port and scheme of listen-metrics-urls.',
	severity: 'error',
	kinds: ['static-pod'],
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const metrics = urlsOf(process, 'listen-metrics-urls');
			if (!process.container || !metrics || metrics.includes(undefined)) {
				continue;
			}
			// Client URLs also serve health checks, unless they require a client certificate: the kubelet has none.
			const asksAll = !switchOf(settingOf(process, 'client-cert-auth')?.text);
			const served = [...metrics, ...(asksAll ? (urlsOf(process, 'listen-client-urls') ?? []) : [])];
			for (const name of ['livenessProbe', 'startupProbe', 'readinessProbe']) {
				const probe = fieldAt(process.container, name, 'httpGet');
				const port = probe && scalarOf(fieldAt(probe, 'port'));
				const scheme = (probe && textAt(probe, 'scheme')?.toLowerCase()) ?? 'http';
				// A named port cannot be compared.
				if (port?.node.type === 'int' && !served.some(url => url?.port === port.text && url.scheme === scheme)) {
					const urls = metrics.map(url => `${url?.scheme}://${url?.host}`).join(', ');
					yield problemAt(
						port,
						t('The probe uses {0} on port {1}, but etcd serves health checks on {2}.', scheme, port.text, urls),
					);
				}
			}
		}
	},
});

/** URLs in a flag; undefined if it is not set. */
function urlsOf(process: Component, flag: string) {
	return settingOf(process, flag)
		?.text?.split(',')
		.map(url => parseUrl(url.trim()));
}
