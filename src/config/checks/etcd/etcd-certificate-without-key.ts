import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { pairFix } from '../../schema/certificate-pair.ts';
import { etcdProcessesOf, processKinds, settingOf } from '../../schema/components.ts';

/** A certificate requires its private key. With only one of them, etcd does not start if it uses HTTPS. */
export default configCheck({
	id: 'config/etcd-certificate-without-key',
	title: 'etcd certificate is set without its key, or the reverse',
	remedy: 'Set both the certificate file and the key file.',
	severity: 'error',
	kinds: processKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			for (const [cert, key] of [
				['cert-file', 'key-file'],
				['peer-cert-file', 'peer-key-file'],
			] as const) {
				const settings = [settingOf(process, cert), settingOf(process, key)];
				const [only] = settings.filter(setting => setting !== undefined);
				if (only && settings.includes(undefined) && !process.isPartial) {
					const missing = only.flag === cert ? key : cert;
					const urls = settingOf(process, cert === 'cert-file' ? 'listen-client-urls' : 'listen-peer-urls')?.text ?? '';
					// With plain HTTP, etcd ignores the certificate.
					const severity = urls.includes('https:') ? 'error' : 'warning';
					const message = t('"{0}" is set without "{1}".', only.flag, missing);
					yield problemAt(only.nameSite, message, { part: only.namePart, severity, fix: pairFix(only, missing) });
				}
			}
		}
	},
});
