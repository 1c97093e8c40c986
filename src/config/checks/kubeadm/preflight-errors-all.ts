import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** kubeadm accepts "all" or single names. It rejects both together when it runs, but not when it validates the file. */
export default configCheck({
	id: 'config/preflight-errors-all',
	title: 'ignorePreflightErrors combines "all" with other names',
	remedy: 'Set only "all" or, better, only the names of the checks to ignore.',
	severity: 'warning',
	kinds: ['kubeadm/'],
	*each(root) {
		for (const place of ['nodeRegistration.', '', 'apply.', 'node.', 'plan.']) {
			const sites = textsAt(root, `${place}ignorePreflightErrors.*`);
			const all = sites.find(({ text }) => text.toLowerCase() === 'all');
			if (all && sites.some(({ text }) => text.toLowerCase() !== 'all')) {
				yield problemAt(all, t('"all" cannot be combined with other names.'));
			}
		}
	},
});
