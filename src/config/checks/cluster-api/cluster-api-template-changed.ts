import { appliedWith } from '../../analysis/belonging-together.ts';
import { besides, configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { isSame, objectsByKind } from '../../schema/cluster-api/cluster-api.ts';

/** Machines are compared with their template, so it cannot be changed. Create a template with a new name instead. */
export default configCheck({
	id: 'config/cluster-api-template-changed',
	title: 'Two templates have the same name but different content',
	remedy: 'Give the new template a unique name, and update the reference to it.',
	// Source: the book of Cluster API, "Updating Machine Infrastructure and Bootstrap Templates".
	severity: 'warning',
	comparesFiles: true,
	kinds: ['cluster-api/'],
	*each(root, { documents }) {
		const { kind, id } = root.document;
		const name = textAt(root, 'metadata', 'name');
		if (!/(?:Machine|ControlPlane|Cluster)Template$/.test(kind) || name === undefined) {
			return;
		}
		const first = objectsByKind(appliedWith(root.document, besides(root.document, documents)))
			.get(kind)
			?.get(name)
			?.find(other => textAt(other, 'metadata', 'namespace') === textAt(root, 'metadata', 'namespace'));
		if (first && first.document.id !== id && !isSame(fieldAt(first, 'spec'), fieldAt(root, 'spec'))) {
			yield problemAt(
				fieldAt(root, 'metadata', 'name') ?? root,
				t('Another template with the name "{0}" has a different spec.', name),
			);
		}
	},
});
