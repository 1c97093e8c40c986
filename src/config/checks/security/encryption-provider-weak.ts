import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, problemAt, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const reasons: Readonly<Record<string, () => string>> = {
	aescbc: () => t('AES-CBC is vulnerable to padding oracle attacks.'),
	aesgcm: () => t('AES-GCM requires a new key after every 200,000 writes, and keys are not rotated automatically.'),
};

/** These providers are only for existing data. A key in a file next to etcd protects only backups. */
export default configCheck({
	id: 'config/encryption-provider-weak',
	title: 'Encryption provider is weak',
	remedy:
		'Use kms with version v2, or secretbox, for new data. Put it first, and keep the old provider until all objects are written again: without it, they cannot be read.',
	// Source: the table of providers in the documentation of Kubernetes, "Encrypting Confidential Data at Rest".
	severity: 'info',
	kinds: ['apiserver/EncryptionConfiguration'],
	*each(root) {
		// The first provider encrypts new data.
		for (const provider of sitesAt(root, ['resources', '*', 'providers']).flatMap(list =>
			sitesAt(list, ['*']).slice(0, 1),
		)) {
			for (const entry of entriesOf(provider)) {
				const reason = Object.hasOwn(reasons, entry.key) ? reasons[entry.key] : undefined;
				if (reason) {
					yield problemAt(entry, reason(), { part: 'key' });
				}
			}
		}
	},
});
