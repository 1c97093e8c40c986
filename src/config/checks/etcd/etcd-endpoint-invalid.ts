import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/** The API server connects to these endpoints. kubeadm rejects invalid URLs, and plain HTTP together with certificates. */
export default configCheck({
	id: 'config/etcd-endpoint-invalid',
	title: 'External etcd endpoint is invalid',
	remedy: 'Use https://, the host and the client port, for example https://10.0.0.1:2379.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root, around) {
		const hasTls = ['caFile', 'certFile', 'keyFile'].some(name => isSet(fieldAt(root, 'etcd', 'external', name)));
		for (const site of textsAt(root, 'etcd.external.endpoints.*', 'etcd.external.httpEndpoints.*')) {
			const isSecure = hasTls && site.path[2] === 'endpoints';
			const url = parseUrl(site.text, isLenient(around));
			const scheme = isSecure ? 'https' : 'http';
			if (!url && site.text.includes('://')) {
				yield problemAt(site, t('"{0}" is not a valid URL.', site.text));
			} else if (!url || url.scheme === '') {
				const whole = `${scheme}://${site.text}`;
				const remedy = t('Write the scheme, the host and the client port, for example {0}://10.0.0.1:2379.', scheme);
				const fix = parseUrl(whole)?.host ? setFix(t('Use "{0}"', whole), site, whole) : undefined;
				yield problemAt(site, t('An endpoint must start with "{0}://".', scheme), {
					fix,
					remedy: fix ? undefined : remedy,
				});
			} else if (isSecure && url.scheme !== 'https') {
				const secure = site.text.replace(/^[a-z]+:/i, 'https:');
				yield problemAt(site, t('If certificates are set, endpoints must use https://.'), {
					fix: setFix(t('Use "{0}"', secure), site, secure),
				});
			} else if (!parseUrl(site.text)) {
				const message = t('An IPv6 address must be in brackets, for example https://[fd00::1]:2379.');
				yield problemAt(site, message, { severity: 'warning' });
			}
		}
	},
});

/** kubeadm uses Go 1.26 since Kubernetes 1.36. */
function isLenient({ bundle, targets }: Surroundings): boolean {
	const { major, minor } = kubernetesOf(bundle, targets).version;
	return major === 1 && minor < 36;
}
