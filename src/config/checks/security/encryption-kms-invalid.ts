import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, isOpaque, problemAt, scalarOf, sitesAt, textAt, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';

/** The API server needs the KMS plugin to decrypt data. If the plugin is not reachable, Secrets are not readable. */
export default configCheck({
	id: 'config/encryption-kms-invalid',
	title: 'KMS provider settings are invalid',
	remedy: 'Use a unique name without colons, apiVersion v2, and an endpoint such as unix:///run/kms.sock.',
	// Source: ValidateEncryptionConfiguration of k8s.io/apiserver; KMS v1 is deprecated since 1.28 and off since 1.29.
	severity: 'error',
	kinds: ['apiserver/EncryptionConfiguration'],
	*each(root, around) {
		const names = new Set<string>();
		for (const kms of sitesAt(root, ['resources', '*', 'providers', '*', 'kms'])) {
			yield* judgeName(kms, names);
			yield* judgeVersion(kms, around);
			const endpoint = scalarOf(fieldAt(kms, 'endpoint'));
			if (!fieldAt(kms, 'endpoint') || (endpoint && !endpoint.text.startsWith('unix://'))) {
				const at = endpoint ?? kms;
				yield problemAt(at, t('The endpoint must be a socket URL that starts with unix://.'), {
					part: endpoint ? 'value' : 'key',
				});
			}
			const timeout = scalarOf(fieldAt(kms, 'timeout'));
			const ms = goDuration(timeout?.text ?? '');
			if (timeout && ms !== undefined && ms <= 0) {
				yield problemAt(timeout, t('The timeout must be greater than 0.'));
			}
		}
	},
});

function* judgeName(kms: Site, names: Set<string>): Generator<Outcome> {
	const name = fieldAt(kms, 'name');
	const text = scalarOf(name)?.text;
	const isTwin = text !== undefined && names.has(text) && textAt(kms, 'apiVersion') === 'v2';
	if (!name || text === '') {
		yield problemAt(name ?? kms, t('A KMS provider must have a name.'), { part: 'key' });
	} else if (text?.includes(':')) {
		yield problemAt(name, t('The name of a KMS provider must not contain a colon.'));
	} else if (isTwin) {
		yield problemAt(name, t('The KMS provider name "{0}" is used twice.', text));
	}
	names.add(text ?? '');
}

function* judgeVersion(kms: Site, { targets }: Surroundings): Generator<Outcome> {
	const site = fieldAt(kms, 'apiVersion');
	const version = scalarOf(site)?.text ?? 'v1';
	const cache = fieldAt(kms, 'cachesize');
	const kubernetes = parseVersion(targets.kubernetes ?? '');
	if (isOpaque(site)) {
		return;
	}
	if (site && !['v1', 'v2'].includes(version)) {
		yield problemAt(site, t('"{0}" is not supported. Use v1 or v2.', version));
	} else if (version === 'v1' && (!kubernetes || kubernetes.minor >= 28)) {
		yield problemAt(
			site ?? fieldAt(kms, 'name') ?? kms,
			t('KMS v1 is deprecated since Kubernetes 1.28 and is disabled unless a feature gate enables it.'),
			{
				severity: 'warning',
				part: site ? 'value' : 'key',
			},
		);
	} else if (version === 'v2' && cache) {
		yield problemAt(cache, t('KMS v2 has no cachesize field. The API server rejects it.'), { part: 'key' });
	}
	if (version === 'v1' && scalarOf(cache)?.text === '0') {
		yield problemAt(
			cache ?? kms,
			t('A cachesize of 0 is rejected. Remove the field, or use a negative number to disable the cache.'),
		);
	}
}
