import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { configVersionOf, criTableOf } from '../../schema/runtime/containerd.ts';

const oldRuntime = 'io.containerd.runtime.v1.linux';

/** `systemd_cgroup` is easily mistaken for `SystemdCgroup`, but belongs to a runtime that containerd 2 has removed. */
export default configCheck({
	id: 'config/containerd-cgroup-key-old',
	title: 'Cgroup driver of containerd is set with the old key',
	remedy:
		'Remove this line, and set SystemdCgroup = true in the table containerd.runtimes.runc.options. The table of runc then needs its runtime_type.',
	severity: 'error',
	kinds: ['containerd'],
	*each(root) {
		const cri = criTableOf(root, 'runtime');
		const key = cri && scalarOf(fieldAt(cri, 'systemd_cgroup'));
		if (!cri || key?.text !== 'true') {
			return;
		}
		const types = [
			...sitesAt(cri, ['containerd', 'runtimes', '*', 'runtime_type']),
			...sitesAt(cri, ['containerd', 'default_runtime', 'runtime_type']),
		];
		if (!types.some(type => scalarOf(type)?.text === oldRuntime)) {
			const message = t('With systemd_cgroup, containerd 1 does not serve the CRI. containerd 2 ignores the key.');
			yield problemAt(key, message, { part: 'key', severity: configVersionOf(root) < 3 ? 'error' : 'warning' });
		}
	},
});
