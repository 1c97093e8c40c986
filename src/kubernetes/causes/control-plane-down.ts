import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import { manualCause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost } from '../../model/action.ts';

/**
 * With kubeadm, a kubelet uses the API server on its own node, which uses the etcd there. Without them the kubelet runs, but
 * cannot report, and refuses to return logs because it cannot check permissions.
 */
export default manualCause({
	id: 'kubernetes/control-plane-down',
	title: 'Control plane of a node does not run',
	needs: ['podLogs'],
	explains: nodeSymptoms,
	*find({ podLogs }, findings) {
		for (const { pod } of podLogs.filter(each => each.lines.some(isAuthorizationError))) {
			const node = pod.replace(/^etcd-/, '');
			yield {
				because: t('etcd or the API server on {0} does not run', node),
				evidence: [t('The kubelet on {0} responds, but cannot reach the API server on its node.', node)],
				action: [
					manual(t('Find the containers that have exited.'), { host: node, calls: [onHost('crictl', 'ps', '--all')] }),
					manual(t('Read the log of etcd first, because the API server needs it. Set ID to that of its container.'), {
						host: node,
						calls: [onHost('crictl', 'logs', '--tail=50', { variable: 'ID' })],
					}),
				],
				impact: 'redundancy',
				explains: findings.filter(finding => aboutNode(finding, node)),
			};
		}
	},
});

/** Source: Kubernetes, pkg/kubelet/server/server.go */
export function isAuthorizationError(text: string): boolean {
	return text.includes('Authorization error (user=');
}
