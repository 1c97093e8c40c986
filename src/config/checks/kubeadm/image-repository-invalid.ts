import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { isImageRepository } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** Images are pulled from here; a URL is not a repository. */
export default configCheck({
	id: 'config/image-repository-invalid',
	title: 'Image repository is invalid',
	remedy: 'Use a lowercase registry and path, without a scheme or tag.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'imageRepository', 'dns.imageRepository', 'etcd.local.imageRepository')) {
			if (!isImageRepository(site.text)) {
				const plain = site.text.replace(/^[a-z]+:\/\//, '').replace(/(?<!\/)\/+$/, '');
				const fix = isImageRepository(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
				yield problemAt(site, t('"{0}" is not a valid image repository.', site.text), { fix });
			}
		}
	},
});
