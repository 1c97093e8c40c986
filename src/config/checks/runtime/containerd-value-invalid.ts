import { configCheck } from '../../analysis/config-check.ts';
import {
	booleanOf,
	fieldAt,
	fieldsOf,
	itemSites,
	problemAt,
	scalarOf,
	sitesAt,
	textsAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { fieldShape, isListShape } from '../../schema/config-fields.ts';
import { configVersionOf, criTableOf } from '../../schema/runtime/containerd.ts';
import { capabilities } from '../../schema/runtime/containerd-fields.ts';
import { shapeOfDocument } from '../../schema/document-shape.ts';
import type { FieldShape } from '../../schema/field-shape.ts';

/** With such a value, containerd does not start or starts no pod. It ignores a `hosts.toml` with one, and only logs that. */
export default configCheck({
	id: 'config/containerd-value-invalid',
	title: 'Invalid value in the containerd configuration',
	remedy: 'Correct the value. Restart containerd after a change of config.toml; hosts.toml needs no restart.',
	severity: 'error',
	kinds: ['containerd', 'containerd/hosts'],
	*each(root) {
		yield* wrongTypes(root, shapeOfDocument(root.document) ?? 'any');
		yield* root.document.kind === 'containerd' ? judgeConfig(root) : judgeHosts(root);
	},
});

function* wrongTypes(site: Site, shape: FieldShape): Generator<Problem> {
	const { node } = site;
	if (shape === 'any' || (node.kind === 'scalar' && node.opaque)) {
		return;
	}
	if (typeof shape === 'string') {
		const message = scalarProblem(site, shape);
		yield* message === undefined ? [] : [problemAt(site, message)];
	} else if (isListShape(shape)) {
		yield* node.kind === 'list'
			? itemSites(site).flatMap(item => [...wrongTypes(item, shape[0])])
			: [problemAt(site, t('Must be an array in square brackets.'))];
	} else {
		yield* node.kind === 'map'
			? fieldsOf(site).flatMap(field => [...wrongTypes(field, fieldShape(shape, field.key) ?? 'any')])
			: [problemAt(site, t('Must be a table.'))];
	}
}

function scalarProblem(site: Site, expected: string): string | undefined {
	const { type, text = '' } = scalarOf(site)?.node ?? {};
	if (expected === 'bool' || expected === 'int') {
		const message =
			expected === 'bool' ? t('Must be true or false, without quotes.') : t('Must be an integer, without quotes.');
		return type === expected ? undefined : message;
	}
	if (type !== 'string') {
		return t('Must be a string. Put it in quotes.');
	}
	const isWrong = expected === 'Duration' && text !== '' && goDuration(text) === undefined;
	return isWrong ? t('"{0}" is not a valid duration.', text) : undefined;
}

/** An optional registry, a path in lower case, and an optional tag and digest. */
const imageName =
	/^(?:(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?\/)?[a-z\d][a-z\d._-]*(?:\/[a-z\d][a-z\d._-]*)*(?::\w[\w.-]*)?(?:@\w+:[\da-f]+)?$/;

function* judgeConfig(root: Site): Generator<Problem> {
	const version = scalarOf(fieldAt(root, 'version'));
	if (version && configVersionOf(root) > 4) {
		yield problemAt(version, t('containerd 2.4 reads versions up to 4, and does not start with a newer one.'), {
			severity: 'warning',
		});
	}
	const images = criTableOf(root, 'images');
	for (const image of images
		? textsAt(images, configVersionOf(root) < 3 ? 'sandbox_image' : 'pinned_images.sandbox')
		: []) {
		if (!imageName.test(image.text)) {
			yield problemAt(image, t('This is not the name of an image, so no pod can start.'), {
				remedy: t('Write the name without a scheme, such as registry.k8s.io/pause:3.10.'),
			});
		}
	}
}

function* judgeHosts(root: Site): Generator<Problem> {
	const server = scalarOf(fieldAt(root, 'server'));
	const mirrors = sitesAt(root, ['host', '*']).map(table => ({
		table,
		site: table,
		address: String(table.path.at(-1)),
	}));
	for (const { table, site, address } of [
		{ table: root, site: server ?? root, address: server?.text ?? '' },
		...mirrors,
	]) {
		for (const item of textsAt(table, 'capabilities.*').filter(
			({ text }) => !capabilities.includes(text.toLowerCase()),
		)) {
			yield problemAt(item, t('"{0}" is not one of: {1}.', item.text, capabilities.join(', ')));
		}
		// An address can contain a password, so no message quotes it.
		const url = parseUrl(address.startsWith('http') ? address : `https://${address}`, true);
		if (!url && !/[$<{]/.test(address)) {
			yield problemAt(site, t('This address is not a valid URL, so containerd ignores the whole file.'));
		} else if (
			/^\/v2\/./.test(url?.path ?? '') &&
			!/\/v2\/?$/.test(address) &&
			!booleanOf(fieldAt(table, 'override_path'))
		) {
			yield problemAt(site, t('containerd appends /v2 to this path, which already has it.'), {
				severity: 'warning',
				remedy: t('Set override_path = true for this host.'),
			});
		}
	}
}
