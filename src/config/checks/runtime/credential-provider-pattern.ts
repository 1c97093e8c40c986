import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';

/** The kubelet asks a provider only for images that match. Other images are pulled without its credentials. */
export default configCheck({
	id: 'config/credential-provider-pattern',
	title: 'Image pattern of a credential provider is invalid or matches nothing',
	remedy: 'Write a host, optionally with a port and the start of a path. A * stands for one part of the host name.',
	// Source: `URLsMatch` and `ParseSchemelessURL` of the kubelet.
	severity: 'warning',
	kinds: ['kubelet/CredentialProviderConfig'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'providers.*.matchImages.*')) {
			const url = parseUrl(`https://${site.text}`, true);
			const use = (text: string) => ({ fix: setFix(t('Use "{0}"', text), site, text) });
			if (/^\w+:\/\//.test(site.text)) {
				yield problemAt(
					site,
					t('Image names have no scheme, so this pattern matches no image.'),
					use(site.text.replace(/^\w+:\/\//, '')),
				);
			} else if (!url) {
				yield problemAt(site, t('The kubelet cannot parse this pattern and does not start.'), { severity: 'error' });
			} else if (url.path.includes('*')) {
				const isAtEnd = site.text.endsWith('*') && url.path.indexOf('*') === url.path.length - 1;
				yield problemAt(
					site,
					t('A * in the path is not a wildcard, so this pattern matches no image.'),
					isAtEnd ? use(site.text.slice(0, -1)) : {},
				);
			}
		}
	},
});
