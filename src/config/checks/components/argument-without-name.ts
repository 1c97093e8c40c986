import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** An argument consists of a flag and its value. kubeadm rejects one without a flag. */
export default configCheck({
	id: 'config/argument-without-name',
	title: 'Argument has no name',
	remedy: 'Set a flag name without dashes.',
	severity: 'error',
	kinds: ['kubeadm/'],
	*each(root) {
		const places = ['apiServer', 'controllerManager', 'scheduler', 'etcd.local', 'nodeRegistration'];
		for (const place of places) {
			const field = place === 'nodeRegistration' ? 'kubeletExtraArgs' : 'extraArgs';
			for (const site of sitesAt(root, [...place.split('.'), field, '*'])) {
				const name = fieldAt(site, 'name');
				const isListed = typeof site.path.at(-1) === 'number';
				const isBare = site.node.kind === 'map' && (!name || scalarOf(name)?.text === '' || isNull(name));
				if (isBare || (isListed && isNull(site)) || site.path.at(-1) === '') {
					yield problemAt(name ?? site, t('This argument has no name.'), { part: 'key' });
				}
			}
		}

		function isNull({ node }: { readonly node: typeof root.node }): boolean {
			return node.kind === 'scalar' && node.type === 'null';
		}
	},
});
