import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import { type Component, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { goNumber } from '../../../base/formats/go-values.ts';

const gibibyte = 1024 ** 3;

/** etcd maps its database into memory. A member above its memory limit is killed, and CPU throttling causes elections. */
export default configCheck({
	id: 'config/static-pod-limits-low',
	title: 'etcd resource limits are too low',
	remedy: 'Remove the limits (kubeadm sets none), or set at least 1 CPU and as much memory as the space quota.',
	// Source: hardware recommendations of etcd; kubeadm writes requests of 100m and 100Mi, and no limits.
	severity: 'warning',
	kinds: ['static-pod', 'workload'],
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const limits = process.container && fieldAt(process.container, 'resources', 'limits');
			const memory = scalarOf(limits && fieldAt(limits, 'memory'));
			const cpu = scalarOf(limits && fieldAt(limits, 'cpu'));
			const least = Math.max(gibibyte, quotaOf(process));
			if (memory && (parseQuantity(memory.text) ?? Infinity) < least) {
				const message = t(
					'With a memory limit of {0}, etcd is killed before its database reaches the space quota.',
					memory.text,
				);
				yield problemAt(memory, message);
			}
			if (cpu && (parseQuantity(cpu.text) ?? Infinity) < 1) {
				yield problemAt(cpu, t('With less than 1 CPU, heartbeats can be late and the cluster can lose its leader.'));
			}
		}
	},
});

/** At most 8 GiB; another rule reports larger quotas. */
function quotaOf(process: Component): number {
	const bytes = goNumber(settingOf(process, 'quota-backend-bytes')?.text) ?? 0;
	return bytes > 0 && bytes <= 8 * gibibyte ? bytes : 0;
}
