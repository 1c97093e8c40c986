import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import {
	booleanOf,
	fieldAt,
	isOpaque,
	isSet,
	problemAt,
	scalarOf,
	sitesAt,
	textAt,
	textsAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { notOneOf } from '../../analysis/not-one-of.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { cacheTypes, pluginApiVersions } from '../../schema/runtime/credential-provider-fields.ts';
import { kubernetesOf } from '../../schema/targets.ts';

/** The kubelet validates its providers of image credentials at its start, and exits if one is invalid. */
export default configCheck({
	id: 'config/credential-provider-invalid',
	title: 'Credential provider is invalid',
	remedy: 'Correct the value. The kubelet does not start with it.',
	// Source: `validateCredentialProviderConfig` of the kubelet.
	severity: 'error',
	kinds: ['kubelet/CredentialProviderConfig'],
	wholes: true,
	fixIsRemedy: true,
	*each(root, around) {
		const providers = fieldAt(root, 'providers');
		if (!isSet(providers)) {
			yield problemAt(providers ?? fieldAt(root, 'kind') ?? root, t('The kubelet requires at least one provider.'), {
				part: 'key',
			});
		}
		for (const name of textsAt(root, 'providers.*.name').filter(({ text }) => /[/ ]|^\.\.?$/.test(text))) {
			yield problemAt(name, t('The name must be that of a file in the plugin folder, without a slash or a space.'));
		}
		// Older kubelets start, but use only one of the providers.
		const severity = minorIn(around) < 33 ? 'warning' : 'error';
		yield* repeated(root, 'providers.*.name').map(problem => ({ ...problem, severity }) as const);
		for (const version of textsAt(root, 'providers.*.apiVersion')) {
			yield* pluginApiVersions.includes(version.text) ? [] : [notOneOf(version, pluginApiVersions)];
		}
		for (const duration of textsAt(root, 'providers.*.defaultCacheDuration')) {
			if ((goDuration(duration.text) ?? 0) < 0) {
				yield problemAt(duration, t('"{0}" is too small. The minimum is {1}.', duration.text, '0s'));
			}
		}
		// In other API versions, the field is unknown.
		for (const provider of root.document.apiVersion.endsWith('/v1') ? sitesAt(root, ['providers', '*']) : []) {
			const attributes = fieldAt(provider, 'tokenAttributes');
			if (attributes?.node.kind === 'map') {
				yield* judgeToken(provider, attributes, minorIn(around));
				yield* judgeAnnotations(attributes);
			}
		}
	},
});

function minorIn({ bundle, targets }: Surroundings): number {
	return kubernetesOf(bundle, targets).version.minor;
}

function repeated(site: Site, pattern: string): Problem[] {
	const seen = new Set<string>();
	return textsAt(site, pattern)
		.filter(({ text }) => seen.size === seen.add(text).size)
		.map(each => problemAt(each, t('"{0}" is already defined above.', each.text)));
}

function* judgeToken(provider: Site, attributes: Site, minor: number): Generator<Problem> {
	const at = (message: string): Problem => problemAt(attributes, message, { part: 'key' });
	if (minor < 33) {
		yield at(t('"{0}" does not exist before Kubernetes {1}.', 'tokenAttributes', '1.33'));
		return;
	}
	const [newest = '', ...older] = pluginApiVersions;
	if (older.includes(textAt(provider, 'apiVersion') ?? '')) {
		yield at(t('"{0}" requires "{1}".', 'tokenAttributes', `apiVersion: ${newest}`));
	}
	const required = ['serviceAccountTokenAudience', 'requireServiceAccount', ...(minor >= 34 ? ['cacheType'] : [])];
	for (const field of required.filter(name => !isSet(fieldAt(attributes, name)))) {
		yield at(t('"{0}" is required.', field));
	}
	const type = scalarOf(fieldAt(attributes, 'cacheType'));
	if (type?.text && !cacheTypes.includes(type.text)) {
		yield notOneOf(type, cacheTypes);
	}
}

const [requiredKeys, optionalKeys] = ['requiredServiceAccountAnnotationKeys', 'optionalServiceAccountAnnotationKeys'];

/** An optional DNS subdomain with a slash, then a name of at most 63 characters. */
function isAnnotationKey(key: string): boolean {
	const [name = '', prefix, ...more] = key.split('/').toReversed();
	const isLabel = (label: string): boolean => /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i.test(label);
	const isPrefix = prefix === undefined || (prefix.length <= 253 && prefix.split('.').every(isLabel));
	return more.length === 0 && isPrefix && /^[a-z\d](?:[\w.-]{0,61}[a-z\d])?$/i.test(name);
}

function* judgeAnnotations(attributes: Site): Generator<Problem> {
	const list = fieldAt(attributes, requiredKeys);
	if (list && isSet(list) && !isOpaque(list) && booleanOf(fieldAt(attributes, 'requireServiceAccount')) === false) {
		yield problemAt(list, t('"{0}" requires "{1}".', requiredKeys, 'requireServiceAccount: true'), { part: 'key' });
	}
	const [required, optional] = [textsAt(attributes, `${requiredKeys}.*`), textsAt(attributes, `${optionalKeys}.*`)];
	for (const key of [...required, ...optional].filter(({ text }) => !isAnnotationKey(text))) {
		yield problemAt(key, t('"{0}" is not valid here. Example: {1}.', key.text, 'example.com/role'));
	}
	yield* repeated(attributes, `${requiredKeys}.*`);
	yield* repeated(attributes, `${optionalKeys}.*`);
	const names = new Set(required.map(({ text }) => text));
	for (const key of optional.filter(({ text }) => names.has(text))) {
		yield problemAt(key, t('"{0}" is in "{1}" and in "{2}".', key.text, requiredKeys, optionalKeys));
	}
}
