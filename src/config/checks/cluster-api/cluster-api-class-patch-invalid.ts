import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt, scalarOf, sitesAt, textAt, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { shapeAt, shapeOf } from '../../schema/config-fields.ts';
import { decode } from '../../schema/decode.ts';

/** Patches adapt the templates of a ClusterClass to each cluster. The webhook rejects patches of other fields. */
export default configCheck({
	id: 'config/cluster-api-class-patch-invalid',
	title: 'ClusterClass patch is invalid',
	remedy:
		'Use add, replace or remove, a path under /spec, and either value or valueFrom. Give each patch a unique name.',
	// Source: the webhook of ClusterClass.
	severity: 'error',
	kinds: ['cluster-api/ClusterClass'],
	*each(root) {
		const names = new Set<string>();
		for (const patch of sitesAt(root, ['spec', 'patches', '*'])) {
			const name = scalarOf(fieldAt(patch, 'name'));
			if (name && names.has(name.text)) {
				yield problemAt(name, t('"{0}" is already defined above.', name.text));
			}
			names.add(name?.text ?? '');
			for (const definition of sitesAt(patch, ['definitions', '*'])) {
				for (const step of sitesAt(definition, ['jsonPatches', '*'])) {
					yield* judge(step);
					yield* judgeValue(definition, step);
				}
			}
		}
	},
});

/** The patched object is rejected if the value is not of the type of its field. */
function* judgeValue(definition: Site, step: Site): Generator<Outcome> {
	const [apiVersion = '', kind = ''] = ['apiVersion', 'kind'].map(key => textAt(definition, 'selector', key));
	const value = fieldAt(step, 'value');
	const path = (textAt(step, 'path') ?? '').split('/').slice(1);
	const shape = shapeAt(shapeOf(apiVersion, kind), path);
	const [wrong] = value && shape !== undefined ? decode(value, shape) : [];
	if (wrong && wrong.kind !== 'unknown') {
		const field = path.filter(each => !/^(?:-|\d+)$/.test(each)).at(-1) ?? '';
		yield {
			...problemAt(wrong.site, t('In {1}, "{0}" must be a {2}.', field, apiVersion, wrong.expected), { part: 'key' }),
			remedy:
				wrong.kind === 'arguments' && wrong.expected === 'list'
					? t('Use a list of items with "name" and "value".')
					: t('Use the type of the field in this API version.'),
		};
	}
}

function* judge(step: Site): Generator<Outcome> {
	const op = scalarOf(fieldAt(step, 'op'));
	const path = scalarOf(fieldAt(step, 'path'));
	const source = fieldAt(step, 'valueFrom');
	if (op && !['add', 'replace', 'remove'].includes(op.text)) {
		yield problemAt(op, t('"{0}" is not supported. Supported values: {1}.', op.text, 'add, replace, remove'));
	}
	if (path && !/^\/spec(?:\/|$)/.test(path.text)) {
		yield problemAt(path, t('A patch can only change fields under /spec.'));
	}
	if (source && isSet(source) && fieldAt(step, 'value')) {
		yield problemAt(source, t('"{0}" and "{1}" cannot be used together.', 'value', 'valueFrom'), { part: 'key' });
	} else if (op && /^(?:add|replace)$/.test(op.text) && !source && !fieldAt(step, 'value')) {
		yield problemAt(op, t('"{0}" requires a value.', op.text));
	}
}
