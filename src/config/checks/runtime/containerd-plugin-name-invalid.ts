import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, fieldsOf, problemAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { configVersionOf, criPlugins, standsAlone, stringsOf } from '../../schema/runtime/containerd.ts';

/** Version 1 of the file names plugins briefly, later versions in full. With the wrong form, containerd stops or ignores the settings. */
export default configCheck({
	id: 'config/containerd-plugin-name-invalid',
	title: 'Plugin name does not fit the version of the containerd configuration',
	remedy: 'Write the full name in quotes, such as "io.containerd.grpc.v1.cri".',
	severity: 'error',
	kinds: ['containerd'],
	*each(root) {
		const version = configVersionOf(root);
		yield* version === 1 ? fullNames(root) : shortNames(root, version);
	},
});

function* fullNames(root: Site): Generator<Problem> {
	const table = fieldAt(root, 'plugins', criPlugins.service);
	if (table && standsAlone(root)) {
		yield problemAt(table, t('containerd 1 ignores this table, because the file does not set version = 2.'), {
			severity: 'warning',
			remedy: t(
				'Set version = 2 in the first line, and name all plugins in full. Check the settings first: they then take effect.',
			),
		});
	}
}

function* shortNames(root: Site, version: number): Generator<Problem> {
	for (const name of [...stringsOf(root, 'disabled_plugins'), ...stringsOf(root, 'required_plugins')]) {
		if (!name.text.includes('.')) {
			const message = t('containerd does not start: "{0}" is not the full name of a plugin.', name.text);
			// With the full name, containerd would start without the CRI.
			const isCriDisabled = name.path[0] === 'disabled_plugins' && ['cri', ''].includes(name.text);
			yield problemAt(name, message, isCriDisabled ? { remedy: t('Remove it from the list.') } : {});
		}
	}
	const plugins = fieldAt(root, 'plugins');
	for (const table of (plugins ? fieldsOf(plugins) : []).filter(({ key }) => !key.includes('.'))) {
		const message = t(
			'"{0}" is not the full name of a plugin: containerd 1 does not start, and containerd 2 ignores the table.',
			table.key,
		);
		yield problemAt(table, message, { part: 'key', severity: version === 2 ? 'error' : 'warning' });
	}
}
