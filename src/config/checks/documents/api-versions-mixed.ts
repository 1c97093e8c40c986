import { isPlaceholder } from '../../../base/placeholder.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { knownApiVersions } from '../../schema/config-fields.ts';
import { migrationOf } from '../../schema/kubeadm-migration.ts';

/** Two API versions in one file are a sign of an incomplete migration. */
export default configCheck({
	id: 'config/api-versions-mixed',
	title: 'File mixes kubeadm API versions',
	remedy: 'Use the same API version in all documents of the file.',
	severity: 'warning',
	kinds: ['kubeadm/'],
	wholes: true,
	*each(root, { bundle }) {
		// Another rule reports documents without a version.
		const first = bundle.find(
			({ kind, apiVersion }) => kind.startsWith('kubeadm/') && apiVersion !== '' && !isPlaceholder(apiVersion),
		);
		const site = fieldAt(root, 'apiVersion');
		if (first && site && first.apiVersion !== root.document.apiVersion) {
			const own = bundle.filter(({ kind }) => kind.startsWith('kubeadm/')).map(({ apiVersion }) => apiVersion);
			const newest = knownApiVersions.findLast(version => own.includes(version)) ?? '';
			const migration = migrationOf(bundle, newest);
			const fix =
				migration && 'edits' in migration
					? { title: t('Migrate the file to {0}', newest), edits: migration.edits }
					: undefined;
			yield problemAt(site, t('The first document of this file uses {0}.', first.apiVersion), { fix });
		}
	},
});
