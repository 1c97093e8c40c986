import { check } from '../../../engine/check.ts';
import { subjectOfMember } from '../../../etcd/analysis/cluster.ts';
import { runsEtcd } from '../../analysis/nodes.ts';
import { controlPlanePods, nodeNameOf } from '../../analysis/pods.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { composed } from '../../../procedures/remedy.ts';
import { removeIfGone } from '../../../procedures/member-remedies.ts';

/** A member whose machine is gone still counts for quorum. */
export default check({
	id: 'kubernetes/etcd-member-without-node',
	title: 'etcd members and control plane nodes do not match',
	remedy: composed('Let the node finish joining.', removeIfGone),
	severity: 'warning',
	needs: ['memberLists', 'nodes', 'pods'],
	acceptsPartial: 'kube-system',
	*run({ memberLists, nodes, pods }) {
		if (
			controlPlanePods(pods.objects, 'etcd').length === 0 &&
			!nodes.objects.some(node => etcdNameAnnotations.some(name => name in (node.metadata.annotations ?? {})))
		) {
			yield { notApplicable: t('etcd does not run on the nodes of this cluster.') };
			return;
		}
		const [list] = answersOf(memberLists);
		if (list === undefined) {
			yield { unknown: t('No member returned the member list.'), missing: ['memberLists'] };
			return;
		}
		const homes = new Map(nodes.objects.filter(runsEtcd).map(node => [memberNameOn(node), node]));
		const members = new Set(list.answer.members.map(({ name }) => name));
		for (const member of list.answer.members) {
			if (member.name !== '' && !homes.has(member.name)) {
				yield { message: t('Member {0} has no node.', member.name), subject: subjectOfMember(member) };
			}
		}
		const withPod = new Set(controlPlanePods(pods.objects, 'etcd').map(nodeNameOf));
		for (const [name, node] of homes) {
			if (!members.has(name) && withPod.has(node.metadata.name)) {
				yield problemWith(node, t('The etcd on {0} is not a member of the cluster.', called(node)));
			}
		}
	},
});

const etcdNameAnnotations = ['etcd.k3s.cattle.io/node-name', 'etcd.rke2.cattle.io/node-name'];

/** kubeadm names a member after its node; K3s and RKE2 append a suffix and store the name in an annotation. */
function memberNameOn({ metadata }: KubeObject): string {
	return (
		etcdNameAnnotations.map(name => metadata.annotations?.[name]).find(name => name !== undefined) ?? metadata.name
	);
}
