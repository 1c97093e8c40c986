import { isAuthorizationError } from '../../kubernetes/analysis/components/kubelet-errors.ts';
import { aboutNode, nodeOfLog, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { hasOnlyApiServer } from '../../kubernetes/analysis/pods.ts';
import { manualCause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { worksOnHost } from '../../host/analysis/node-condition.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';

/**
 * etcd or the API server of a node does not run. With kubeadm, the kubelet uses the API server on its own node. So it
 * runs, but cannot report its state or return logs.
 */
export default manualCause({
	id: 'kubernetes/control-plane-down',
	title: 'Control plane is not running on a node',
	needs: ['podLogs'],
	uses: ['pods', 'hosts', 'apiServerHealth'],
	acceptsPartial: true,
	explains: nodeSymptoms,
	*find({ podLogs, pods, ...facts }, findings) {
		const refused = podLogs.filter(
			each => each.lines.some(isAuthorizationError) && !worksOnHost(nodeOfLog(each, pods), facts),
		);
		for (const [node, logs] of Map.groupBy(refused, log => nodeOfLog(log, pods))) {
			// If this node has the only API server, that is the one which has just responded.
			const isServing = facts.apiServerHealth?.readyz.ok === true && hasOnlyApiServer([node], pods?.objects);
			const hasEtcd = !isServing && logs.some(({ container }) => container === 'etcd');
			yield {
				because: hasEtcd
					? t('etcd or the API server on {0} is not running', node)
					: t('the kubelet on {0} cannot reach the API server', node),
				evidence: [
					hasEtcd
						? t('The kubelet on {0} responds, but cannot reach the API server on its node.', node)
						: t('The kubelet on {0} responds, but cannot check permissions.', node),
				],
				action: [diagnoseHosts(t('Diagnose the node to find what is failing.'), [node])],
				impact: 'redundancy',
				isPointer: true,
				misses: [{ program: 'kube-apiserver', node }],
				reliesOn: { nodes: [node] },
				explains: findings.filter(finding => aboutNode(finding, node)),
			};
		}
	},
});
