import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { podKinds, podSpecOf } from '../../schema/pod-specs.ts';

/** The API server rejects a pod with a user namespace that shares the network, processes or IPC of its node. */
export default configCheck({
	id: 'config/pod-user-namespace-conflict',
	title: 'hostUsers: false conflicts with host namespaces',
	remedy: 'Remove hostNetwork, hostPID and hostIPC, or remove hostUsers: false.',
	// Source: the validation of pods in Kubernetes; the documentation "User Namespaces".
	severity: 'error',
	kinds: podKinds,
	*each(root) {
		const spec = podSpecOf(root);
		const isOwn = spec && booleanOf(fieldAt(spec, 'hostUsers')) === false;
		for (const name of isOwn ? ['hostNetwork', 'hostPID', 'hostIPC'] : []) {
			const site = spec && fieldAt(spec, name);
			if (site && booleanOf(site)) {
				yield problemAt(site, t('"{0}" and "{1}" cannot be used together.', 'hostUsers: false', name), { part: 'key' });
			}
		}
	},
});
