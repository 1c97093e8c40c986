import { conditionOf } from '../../model/kubernetes.ts';
import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import { manualCause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost } from '../../model/action.ts';

/** The node controller sets a node to Unknown if its kubelet stops reporting; its pods may still run. */
export default manualCause({
	id: 'kubernetes/kubelet-stopped',
	title: 'Kubelet has stopped reporting',
	needs: ['nodes'],
	uses: ['podLogs'],
	explains: nodeSymptoms,
	*find({ nodes, podLogs = [] }, findings) {
		const isLate = (name: string) =>
			findings.some(
				({ check, subject }) =>
					check === 'kubernetes/node-lease-stale' && subject.kind === 'object' && subject.name === name,
			);
		// A kubelet that returns logs runs, even if an API server without etcd does not accept its reports.
		const responds = (name: string) => podLogs.some(({ pod, lines }) => lines.length > 0 && pod.endsWith(`-${name}`));
		const stopped = nodes.objects.filter(
			node =>
				(conditionOf(node, 'Ready')?.status === 'Unknown' || isLate(node.metadata.name)) &&
				!responds(node.metadata.name),
		);
		// If most kubelets cannot report, the control plane does not accept their reports.
		if (stopped.length > 1 && 2 * stopped.length > nodes.objects.length) {
			return;
		}
		for (const node of stopped) {
			const { name } = node.metadata;
			const ready = conditionOf(node, 'Ready');
			yield {
				because: t('the kubelet on {0} has stopped reporting', name),
				evidence: [
					ready?.status === 'Unknown' && ready.lastTransitionTime !== ''
						? t('Its last report was before {0}. Containers on the node may still run.', ready.lastTransitionTime)
						: t('It does not renew its lease. Containers on the node may still run.'),
				],
				action: [
					manual(t('Find out why the kubelet stopped.'), {
						host: name,
						calls: [
							onHost('systemctl', 'status', 'kubelet', '--no-pager'),
							onHost('journalctl', '--unit=kubelet', '--lines=50', '--no-pager'),
						],
					}),
					manual(t('Fix that, and start the kubelet again.'), {
						host: name,
						calls: [onHost('systemctl', 'restart', 'kubelet')],
					}),
				],
				impact: 'redundancy',
				explains: findings.filter(finding => aboutNode(finding, name)),
			};
		}
	},
});
