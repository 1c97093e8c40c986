import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isOpaque, problemAt, scalarOf, textAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const paths = [
	'certificatesDir',
	'etcd.local.dataDir',
	'etcd.external.caFile',
	'etcd.external.certFile',
	'etcd.external.keyFile',
	'caCertPath',
];

/** A node that joins can run Windows. */
function isAbsolute(path: string): boolean {
	return /^(?:\/|[a-z]:[\\/])/i.test(path);
}

/** kubeadm writes these paths to manifests for the kubelet, where relative paths have no base. */
export default configCheck({
	id: 'config/path-not-absolute',
	title: 'Path is not absolute',
	remedy: 'Start the path with a slash.',
	severity: 'error',
	kinds: ['kubeadm/'],
	*each(root) {
		for (const site of textsAt(root, ...paths)) {
			if (!isAbsolute(site.text)) {
				yield problemAt(site, t('"{0}" is not an absolute path.', site.text));
			} else if (site.path.join() === 'caCertPath' && !site.text.endsWith('.crt')) {
				yield problemAt(site, t('kubeadm accepts only a path that ends in ".crt".'));
			}
		}
		for (const patches of [fieldAt(root, 'apply', 'patches'), fieldAt(root, 'node', 'patches')]) {
			const site = patches && (fieldAt(patches, 'directory') ?? patches);
			if (patches?.node.kind === 'map' && site && !isOpaque(site) && !scalarOf(site)?.text.startsWith('/')) {
				yield problemAt(site, t('"{0}" is not an absolute path.', textAt(patches, 'directory') ?? ''), { part: 'key' });
			}
		}
		for (const site of textsAt(root, 'patches.directory')) {
			if (!isAbsolute(site.text)) {
				// `kubeadm init` accepts a path relative to its working directory.
				yield problemAt(site, t('"{0}" is relative to the directory in which kubeadm runs.', site.text), {
					severity: 'warning',
				});
			}
		}
	},
});
