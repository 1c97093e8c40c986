import { check } from '../../../engine/check.ts';
import { isControlPlane, labelsOf } from '../../analysis/nodes.ts';
import { componentOf, controlPlanePods, nodeNameOf, staticComponents } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';
import { withKubeadm, ifKubeadm, composed } from '../../../procedures/remedy.ts';
import { howToRead } from '../../../procedures/node-remedies.ts';

/** A missing or invalid manifest has no other symptom in the API than the missing pod. */
export default check({
	id: 'kubernetes/control-plane-pod-missing',
	title: 'Control plane component is missing on a node',
	remedy: withKubeadm(
		composed(ifKubeadm, 'Check /etc/kubernetes/manifests and the kubelet log on that node.'),
		howToRead('kubelet'),
	),
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['nodes', 'pods'],
	uses: ['savedObjects', 'leases'],
	acceptsPartial: 'kube-system',
	*run({ nodes, pods, savedObjects, leases }) {
		const present = controlPlanePods(pods.objects);
		if (present.length === 0) {
			yield { notApplicable: t('No control plane pods found.') };
			return;
		}
		const running = staticComponents.filter(each => present.some(pod => componentOf(pod) === each));
		// A component that runs on no node is external or part of another process. But no installer moves only the
		// controller manager. Otherwise, its Lease shows that it is gone.
		const needsManager =
			savedObjects && !leases && running.includes('kube-apiserver') && running.includes('kube-scheduler');
		for (const component of new Set([...running, ...(needsManager ? (['kube-controller-manager'] as const) : [])])) {
			const homes = new Set(present.filter(pod => componentOf(pod) === component).map(nodeNameOf));
			for (const node of nodes.objects.filter(each => belongsOn(component, each, nodes.objects))) {
				if (!homes.has(node.metadata.name)) {
					yield problemWith(node, t('{0} has no pod of {1}.', called(node), component), {
						anchor: flagAnchor(component),
					});
				}
			}
		}
	},
});

const etcdLabel = 'node-role.kubernetes.io/etcd';

/** The labeled etcd nodes if the distribution labels them; otherwise every control plane node. */
function belongsOn(component: string, node: KubeObject, all: readonly KubeObject[]): boolean {
	const isLabelled = all.some(each => etcdLabel in labelsOf(each));
	return component === 'etcd' && isLabelled ? etcdLabel in labelsOf(node) : isControlPlane(node);
}
