import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { configVersionOf, criDisablerOf } from '../../schema/runtime/containerd.ts';

/** The kubelet and kubeadm need the CRI. Docker does not, so the file of its package `containerd.io` disables it. */
export default configCheck({
	id: 'config/containerd-cri-disabled',
	title: 'CRI of containerd is disabled',
	remedy: 'If the kubelet uses this containerd, remove the name from disabled_plugins and restart containerd.',
	// The file is right on a host that runs only Docker.
	severity: 'warning',
	kinds: ['containerd'],
	*each(root) {
		const name = criDisablerOf(root);
		if (name && name.text !== 'cri' && configVersionOf(root) === 1) {
			yield problemAt(name, t('containerd 2 disables "{0}", so the kubelet cannot use it.', name.text));
		} else if (name) {
			yield problemAt(name, t('"{0}" is disabled, so the kubelet cannot use this containerd.', name.text));
		}
	},
});
