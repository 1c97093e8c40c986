import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { configVersionOf, criTableOf, isDropIn, standsAlone } from '../../schema/runtime/containerd.ts';

/** Without a table for its default runtime, containerd runs, but does not serve the CRI. */
export default configCheck({
	id: 'config/containerd-runtime-undefined',
	title: 'Default runtime of containerd is not defined',
	remedy:
		'Add its table with a runtime_type below containerd.runtimes, or set default_runtime_name to a runtime that has one.',
	severity: 'error',
	kinds: ['containerd'],
	*each(root) {
		const cri = criTableOf(root, 'runtime');
		const table = cri && fieldAt(cri, 'containerd');
		// In containerd 1, the deprecated table `default_runtime` takes precedence.
		if (!table || isDropIn(root) || isSet(fieldAt(table, 'default_runtime', 'runtime_type'))) {
			return;
		}
		const written = fieldAt(table, 'default_runtime_name');
		const name = written ? scalarOf(written)?.text : 'runc';
		const runtimes = fieldAt(table, 'runtimes');
		if (name === undefined || (runtimes && fieldAt(runtimes, name))) {
			return;
		}
		// containerd 2.2 and later import `conf.d` by default.
		const isWhole = standsAlone(root) && configVersionOf(root) < 3;
		if (written && name !== 'runc') {
			yield isWhole
				? problemAt(written, t('containerd does not serve the CRI: the runtime "{0}" is not defined.', name))
				: problemAt(
						written,
						t('containerd does not serve the CRI unless an imported file defines the runtime "{0}".', name),
						{ severity: 'warning' },
					);
		} else if (runtimes && isSet(runtimes) && isWhole) {
			const message = t('containerd 1 does not serve the CRI: these runtimes replace the default runtime runc.');
			yield problemAt(runtimes, message, { severity: 'warning' });
		}
	},
});
