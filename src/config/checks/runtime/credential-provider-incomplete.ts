import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isOpaque, isSet, itemSites, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** Source: `validateCredentialProviderConfig` of the kubelet. */
const required = ['name', 'apiVersion', 'matchImages', 'defaultCacheDuration'];

/** The kubelet exits at its start if a provider of image credentials lacks a required field. */
export default configCheck({
	id: 'config/credential-provider-incomplete',
	title: 'Credential provider lacks a required field',
	remedy:
		'Add the fields, for example "apiVersion: credentialprovider.kubelet.k8s.io/v1" and "defaultCacheDuration: 1h".',
	severity: 'error',
	kinds: ['kubelet/CredentialProviderConfig'],
	wholes: true,
	*each(root) {
		const providers = fieldAt(root, 'providers');
		for (const provider of providers ? itemSites(providers) : []) {
			const missing = required.filter(field => !isSet(fieldAt(provider, field)));
			if (missing.length > 0 && !isOpaque(provider)) {
				const site = fieldAt(provider, 'name') ?? provider;
				yield problemAt(site, t('The kubelet does not start: this provider lacks {0}.', missing.join(', ')));
			}
		}
	},
});
