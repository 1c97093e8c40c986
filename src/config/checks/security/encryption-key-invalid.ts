import { configCheck } from '../../analysis/config-check.ts';
import { base64Bytes } from '../../../base/formats/base64.ts';
import { fieldAt, itemSites, problemAt, scalarOf, sitesAt, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

const sizes: Readonly<Record<string, readonly number[]>> = {
	aescbc: [16, 24, 32],
	aesgcm: [16, 24, 32],
	secretbox: [32],
};

/** Keys from tutorials, which are publicly known. */
const published = new Set(['c2VjcmV0IGlzIHNlY3VyZQ==', 'dGhpcyBpcyBwYXNzd29yZA==']);

/** The API server rejects keys of the wrong length. A publicly known key does not protect data. */
export default configCheck({
	id: 'config/encryption-key-invalid',
	title: 'Encryption key is invalid',
	remedy: 'Generate a key with `head -c 32 /dev/urandom | base64`. Give each key of a provider a unique name.',
	// Source: ValidateEncryptionConfiguration of k8s.io/apiserver.
	severity: 'error',
	kinds: ['apiserver/EncryptionConfiguration'],
	*each(root) {
		for (const [provider, lengths] of Object.entries(sizes)) {
			for (const keys of sitesAt(root, ['resources', '*', 'providers', '*', provider, 'keys'])) {
				const names = new Set<string>();
				for (const key of itemSites(keys)) {
					yield* judgeName(key, names);
					yield* judgeSecret(key, lengths);
				}
			}
		}
	},
});

function* judgeName(key: Site, names: Set<string>): Generator<Outcome> {
	const name = fieldAt(key, 'name');
	const text = scalarOf(name)?.text;
	if (!name || text === '') {
		yield problemAt(name ?? key, t('A key must have a name.'), { part: 'key' });
	} else if (text !== undefined && names.has(text)) {
		yield problemAt(name, t('The key name "{0}" is used twice.', text));
	}
	names.add(text ?? '');
}

function* judgeSecret(key: Site, lengths: readonly number[]): Generator<Outcome> {
	const secret = fieldAt(key, 'secret');
	const text = scalarOf(secret)?.text;
	const bytes = text === undefined ? undefined : base64Bytes(text);
	if (!secret) {
		yield problemAt(fieldAt(key, 'name') ?? key, t('This key has no secret.'), { part: 'key' });
	} else if (text !== undefined && bytes === undefined) {
		yield problemAt(secret, t('The secret is not valid base64.'));
	} else if (bytes !== undefined && !lengths.includes(bytes)) {
		yield problemAt(secret, t('The key has {0} bytes. Supported sizes: {1}.', bytes, lengths.join(', ')));
	} else if (text !== undefined && published.has(text)) {
		yield problemAt(secret, t('This key is published in a tutorial, so it is not secret.'), { severity: 'warning' });
	}
}
