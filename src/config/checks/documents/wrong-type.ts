import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, type Site } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { componentReaderOf } from '../../schema/component-readers.ts';
import { shapeAt, shapeToCheck } from '../../schema/config-fields.ts';
import { mismatchesOf } from '../../schema/decode.ts';
import { findCollectionProblem } from '../../schema/fixes/type-fixes.ts';

/** A program rejects its file if a field has the wrong type, such as a number instead of a string. */
export default configCheck({
	id: 'config/wrong-type',
	title: 'Value has the wrong type',
	remedy: 'Add or remove the quotes, or set a value of the right type.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'kubescheduler/', 'cluster-api/'],
	readsBranches: true,
	fixIsRemedy: true,
	*each(root, around) {
		const shape = shapeToCheck(root.document);
		for (const mismatch of shape ? mismatchesOf(root, shape) : []) {
			if (mismatch.kind === 'type') {
				const { site, expected } = mismatch;
				const problem =
					findCollectionProblem(site, expected === 'string' ? expected : shapeAt(shape, site.path)) ??
					// These fixes only add or remove quotes.
					problemAt(site, messageOf(expected), { fix: automaticIfOnly(true, fixOf(site, expected)) });
				yield { ...problem, severity: componentReaderOf(root.document, around) === 'nobody' ? 'warning' : 'error' };
			}
		}
	},
});

function messageOf(expected: string): string {
	switch (expected) {
		case 'map':
			return t('Must be an object with fields.');
		case 'list':
			return t('Must be a list. Start each item with a dash.');
		case 'bool':
			return t('Must be true or false, without quotes.');
		case 'float64':
			return t('Must be a number, without quotes.');
		case 'int':
		case 'int32':
		case 'int64':
		case 'uint32':
			return t('Must be an integer, without quotes.');
		case 'Duration':
		case 'DurationOrNumber':
			return t('Must be a duration in quotes, for example "5m0s".');
		case 'Quantity':
			return t('Must be a quantity, for example 500m or 1Gi.');
		case 'Time':
			return t('Must be a timestamp in quotes, for example "2030-01-31T12:00:00Z".');
		default:
			return t('Must be a string.');
	}
}

function fixOf(site: Site, expected: string): Fix | undefined {
	const { node } = site;
	if (node.kind !== 'scalar') {
		return undefined;
	}
	if (['string', 'string:token'].includes(expected)) {
		return setFix(t('Add quotes'), site, node.text);
	}
	const isNumber = /^(?:0|-?[1-9]\d{0,8})$/.test(node.text);
	if (expected.startsWith('int') && isNumber) {
		return setFix(t('Remove quotes'), site, Number(node.text));
	}
	return expected === 'bool' && /^(?:true|false)$/.test(node.text)
		? setFix(t('Remove quotes'), site, node.text === 'true')
		: undefined;
}
