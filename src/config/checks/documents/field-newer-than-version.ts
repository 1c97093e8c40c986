import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { laterFields } from '../../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../../schema/targets.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** Some fields were added to v1beta4 later. An older kubeadm rejects them, although the API version is the same. */
export default configCheck({
	id: 'config/field-newer-than-version',
	title: 'Field is not supported by this Kubernetes version',
	remedy: 'Remove the field, or use a kubeadm version that supports it.',
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration', 'kubeadm/UpgradeConfiguration'],
	*each(root, { bundle, targets }) {
		const { version } = kubernetesOf(bundle, targets);
		for (const { kind, path, value, since } of laterFields) {
			const site = root.document.kind === `kubeadm/${kind}` ? fieldAt(root, ...path) : undefined;
			const isMeant = site && (value === undefined || scalarOf(site)?.text === value);
			if (isMeant && version.major === 1 && version.minor < since) {
				const message = t('kubeadm supports this since 1.{0}, but the file is for 1.{1}.', since, version.minor);
				const remedy = adviseOnUnknownName(value ?? path.join('.'), undefined);
				yield problemAt(site, message, { part: value === undefined ? 'key' : 'value', remedy });
			}
		}
	},
});
