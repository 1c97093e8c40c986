import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, sitesAt, textsAt, type ScalarSite } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

/** The API server silently ignores resources that do not exist, so their data is not encrypted. */
export default configCheck({
	id: 'config/encryption-resource-invalid',
	title: 'Resource name for encryption is invalid',
	remedy:
		'Use the lowercase plural and the API group after a dot, and list each resource once: secrets, deployments.apps, or *.* for all.',
	// Source: ValidateEncryptionConfiguration of k8s.io/apiserver.
	severity: 'error',
	kinds: ['apiserver/EncryptionConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		const seen = new Set<string>();
		for (const item of sitesAt(root, ['resources', '*'])) {
			const own = textsAt(item, 'resources.*');
			for (const site of own) {
				yield* judge(site, own);
				if (seen.has(site.text)) {
					const isTwice = own.filter(({ text }) => text === site.text).length > 1;
					const message = isTwice
						? t('"{0}" is listed twice. The API server rejects the list.', site.text)
						: t('"{0}" is already listed above. This entry has no effect.', site.text);
					yield problemAt(site, message, { severity: isTwice ? 'error' : 'warning' });
				}
				seen.add(site.text);
			}
		}
	},
});

function* judge(site: ScalarSite, own: readonly ScalarSite[]): Generator<Outcome> {
	const { text } = site;
	const lower = text.toLowerCase();
	const group = text.startsWith('*.') ? undefined : text.slice(text.indexOf('.') + 1);
	const wildcard = text.includes('.') ? `*.${group ?? ''}` : '*.';
	if (text !== lower) {
		yield problemAt(site, t('Resource names must be lowercase.'), {
			fix: setFix(t('Use "{0}"', lower), site, lower),
		});
	} else if (text === '') {
		yield problemAt(site, t('The resource name is empty.'));
	} else if (text === '*') {
		yield problemAt(site, t('"*" is not allowed. Use *.* for all resources, or *. for the core group.'));
	} else if (/\.extensions$/.test(text)) {
		yield problemAt(site, t('The API group "extensions" has been removed.'));
	} else if (/^(?:\*\.)?events\.k8s\.io$|\.events\.k8s\.io$/.test(text)) {
		yield problemAt(site, t('Events are stored in the core group. The API server rejects this entry.'));
	} else if (
		group !== undefined &&
		own.some(other => other.text === wildcard || other.text === '*.*') &&
		text !== '*.*'
	) {
		yield problemAt(
			site,
			t('A wildcard in the same list already includes this resource. The API server rejects the list.'),
		);
	}
}
