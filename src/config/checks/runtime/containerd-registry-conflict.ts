import { configCheck } from '../../analysis/config-check.ts';
import { isSet, problemAt, sitesAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { loadedWith } from '../../schema/runtime/containerd-imports.ts';
import { mergeCri, mergedAt } from '../../schema/runtime/containerd-merge.ts';

/** `config_path` replaces the older tables for registries. With both, containerd runs, but does not serve the CRI. */
export default configCheck({
	id: 'config/containerd-registry-conflict',
	title: 'Registries of containerd are configured in two ways',
	remedy: 'Move these settings to a hosts.toml below config_path, or remove config_path.',
	severity: 'error',
	comparesFiles: true,
	kinds: ['containerd'],
	*each(root, { documents }) {
		const merged = mergeCri(loadedWith(root, documents).files, 'images');
		const withPath = merged.filter(cri => isSet(mergedAt(cri, 'registry', 'config_path')));
		const findOwn = (release: 1 | 2, ...pattern: string[]): Site | undefined =>
			withPath
				.filter(cri => cri.release === release)
				.flatMap(({ tables }) => tables.flatMap(table => sitesAt(table, ['registry', ...pattern])))
				.find(({ document }) => document === root.document);
		const mirror = findOwn(2, 'mirrors', '*');
		if (mirror && merged.every(({ release }) => findOwn(release, 'mirrors', '*'))) {
			yield problemAt(mirror, t('containerd does not serve the CRI if both mirrors and config_path are set.'));
		} else if (mirror) {
			const message = t('containerd 2 does not serve the CRI if its files together set both mirrors and config_path.');
			yield problemAt(mirror, message, { severity: 'warning' });
		}
		const tls = findOwn(1, 'configs', '*', 'tls');
		if (tls) {
			yield problemAt(tls, t('containerd 1 does not serve the CRI if both a tls table and config_path are set.'));
		}
	},
});
