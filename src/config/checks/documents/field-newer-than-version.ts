import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, scalarOf, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { laterFields } from '../../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../../schema/targets.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** Some fields and values were added to an API version later. An older release rejects or ignores them, although the API version is the same. */
export default configCheck({
	id: 'config/field-newer-than-version',
	title: 'Field is not supported by this Kubernetes version',
	remedy: 'Remove the field, or use a Kubernetes version that supports it.',
	severity: 'warning',
	kinds: Object.keys(laterFields),
	*each(root, { bundle, targets }) {
		const { kind } = root.document;
		const { version } = kubernetesOf(bundle, targets);
		const later = (laterFields[kind] ?? []).filter(({ since }) => version.major === 1 && version.minor < since);
		for (const { path, values, since } of later) {
			for (const site of sitesAt(root, path.split('.'))) {
				const value = values?.find(each => each === scalarOf(site)?.text);
				if (values && value === undefined) {
					continue;
				}
				const message = t('Kubernetes supports this since 1.{0}, but the file is for 1.{1}.', since, version.minor);
				yield problemAt(site, message, {
					part: values ? 'value' : 'key',
					remedy: adviseOnUnknownName(value ?? site.path.join('.'), undefined),
					// Only kubeadm can be newer than the cluster.
					...(values && !kind.startsWith('kubeadm/') && { severity: 'error' }),
				});
			}
		}
	},
});
