import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { shapeToCheck } from '../../schema/config-fields.ts';
import { mismatchesOf } from '../../schema/decode.ts';

/** v1beta4 changed arguments from a map to a list, so that flags can be repeated. Each version reads only its own format. */
export default configCheck({
	id: 'config/arguments-shape',
	title: 'Arguments have the format of another API version',
	remedy: 'Use a list of "name" and "value" in v1beta4, and a map in v1beta3 and earlier.',
	severity: 'error',
	kinds: ['kubeadm/', 'cluster-api/'],
	readsBranches: true,
	*each(root) {
		const shape = shapeToCheck(root.document);
		for (const mismatch of shape ? mismatchesOf(root, shape) : []) {
			if (mismatch.kind === 'arguments') {
				const { site, expected } = mismatch;
				const isList = expected === 'list';
				const message = isList
					? t('This API version requires a list of "name" and "value".')
					: t('This API version requires a map of names to values.');
				const title = isList ? t('Convert to a list') : t('Convert to a map');
				const fix = {
					title,
					edits: [{ document: site.document.id, kind: 'reshape', path: site.path, to: expected }],
				} as const;
				yield problemAt(site, message, { part: 'key', fix });
			}
		}
	},
});
