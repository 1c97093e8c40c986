import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, itemSites, problemAt, sitesAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** The API server encrypts new data with the first provider. The others are only used to read existing data. */
export default configCheck({
	id: 'config/encryption-identity-first',
	title: 'Data is stored unencrypted in etcd',
	remedy: 'Move "identity" to the end of the list, after a provider that encrypts.',
	severity: 'warning',
	kinds: ['apiserver/EncryptionConfiguration'],
	*each(root) {
		const groups = sitesAt(root, ['resources', '*']);
		for (const [index, item] of groups.entries()) {
			const list = fieldAt(item, 'providers');
			const providers = list ? itemSites(list) : [];
			const [first] = providers;
			const entries = first ? entriesOf(first) : [];
			// Resources can be excluded from a wildcard that follows.
			const isExcluded = providers.length === 1 && groups.slice(index + 1).some(hasWildcard);
			const identity = !isExcluded && entries.length === 1 ? entries.find(({ key }) => key === 'identity') : undefined;
			if (identity) {
				const message =
					providers.length > 1
						? t('"identity" is the first provider, so new data is not encrypted.')
						: t('"identity" is the only provider, so data is not encrypted.');
				yield problemAt(identity, message, { part: 'key' });
			}
		}
	},
});

function hasWildcard(group: Site): boolean {
	return textsAt(group, 'resources.*').some(({ text }) => text.startsWith('*.'));
}
