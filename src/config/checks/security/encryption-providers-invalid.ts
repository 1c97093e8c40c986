import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, isSet, itemSites, problemAt, sitesAt, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

/** Each item must configure exactly one provider. Otherwise, the API server does not start. */
export default configCheck({
	id: 'config/encryption-providers-invalid',
	title: 'Encryption resources or providers are invalid',
	remedy:
		'Give each item of "resources" a list of resources and a list of providers. Each list item can have only one provider.',
	// Source: ValidateEncryptionConfiguration of k8s.io/apiserver.
	severity: 'error',
	kinds: ['apiserver/EncryptionConfiguration'],
	*each(root) {
		const resources = fieldAt(root, 'resources');
		if (!isSet(resources)) {
			yield problemAt(
				resources ?? fieldAt(root, 'kind') ?? root,
				t('Nothing is encrypted because "resources" is empty.'),
				{
					part: 'key',
				},
			);
		}
		for (const item of resources ? itemSites(resources) : []) {
			for (const key of ['resources', 'providers']) {
				const field = fieldAt(item, key);
				if (item.node.kind === 'map' && !isSet(field)) {
					yield problemAt(field ?? item, t('"{0}" is required.', key), { part: 'key' });
				}
			}
			for (const provider of sitesAt(item, ['providers', '*'])) {
				yield* judge(provider);
			}
		}
	},
});

function* judge(provider: Site): Generator<Outcome> {
	const [first, second] = entriesOf(provider);
	if (provider.node.kind === 'map' && !first) {
		yield problemAt(provider, t('This item has no provider.'), { part: 'key' });
	} else if (second) {
		yield problemAt(second, t('An item can have only one provider. Add a separate item for "{0}".', second.key), {
			part: 'key',
		});
	}
	for (const entry of first ? [first] : []) {
		const keys = fieldAt(entry, 'keys');
		if (/^(?:aescbc|aesgcm|secretbox)$/.test(entry.key) && !isSet(keys)) {
			yield problemAt(keys ?? entry, t('This provider requires keys.'), { part: 'key' });
		}
	}
}
