import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { findReplaceable } from '../../etcd/analysis/replaceable.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { compareAllHosts } from '../../etcd/steps/member-steps.ts';
import { etcdctl, hostOf, quorum, respondingVoters } from '../../etcd/steps/steps.ts';
import { findFormerData } from '../../host/analysis/steps.ts';
import { isOfMachine } from '../../host/reasons/explain-host.ts';
import { joinNodes } from '../../host/rejoin-steps.ts';
import { manual, onHost, type ManualStep } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { isControlPlane } from '../../kubernetes/analysis/nodes.ts';
import { findWipedNodes, type WipedNode } from '../../kubernetes/analysis/workloads/wiped-nodes.ts';

const ofHost: readonly CheckId[] = ['host/component-down', 'host/file-missing', 'host/manifest-missing'];

/**
 * A host has none of the files that kubeadm writes, but the cluster still lists it. Single files cannot bring it back: it must
 * join again, and its old member of etcd blocks that.
 */
export default manualCause({
	id: 'host/node-wiped',
	title: 'Node was reset or reinstalled',
	isProved: true,
	needs: ['hosts'],
	uses: ['nodes', 'statuses', 'memberLists', 'linearizableReads'],
	explains: [...ofHost, ...nodeSymptoms],
	*find(facts, findings) {
		for (const wiped of findWipedNodes(facts)) {
			const { machine, member } = wiped;
			const { name, state } = machine;
			const names = [name, state.nodeName ?? name, member?.name ?? name];
			yield {
				effect: t('{0} cannot work as a node', name),
				because: member
					? t('it has lost its Kubernetes files, as after a reset, and its old etcd member is still listed')
					: t('it has lost its Kubernetes files, as after a reset'),
				evidence: [t('{0} has no kubelet configuration, kubeconfig, certificate or manifest.', name)],
				action: listSteps(wiped, facts),
				impact: member && stateOf(facts)?.reads === 'fail' ? 'outage' : 'api-server',
				layer: 'host',
				isObserved: true,
				explains: findings.filter(each =>
					ofHost.includes(each.check)
						? isOfMachine(each, machine)
						: (member !== undefined || !each.check.startsWith('etcd/')) && names.some(one => aboutNode(each, one)),
				),
			};
		}
	},
});

function listSteps({ machine, node, member }: WipedNode, facts: Partial<Facts>): ManualStep[] {
	const { statuses = [], memberLists = [] } = facts;
	const name = node?.metadata.name ?? machine.state.nodeName ?? machine.name;
	const voters = respondingVoters({ statuses });
	const asked = voters.at(-1);
	const host = asked ? hostOf(asked) : t('a control plane node');
	if (!member && !(node && isControlPlane(node))) {
		const calls = [onHost('kubeadm', 'token', 'create', '--print-join-command')];
		return [manual(t('Print the command that joins a node, and run that command on {0}.', name), { host, calls })];
	}
	const [look, join] = [findFormerData(machine), joinNodes([{ name }], host)];
	if (!member) {
		const text = t('If etcd still lists a member of {0}, remove it first.', name);
		return answersOf(memberLists).length > 0 ? join : [look, manual(text, { discardsData: true }), ...join];
	}
	if (!findReplaceable(member.name, { statuses, memberLists }) || stateOf(facts)?.reads !== 'work') {
		return [look, compareAllHosts()];
	}
	const text = t('Remove the old member {0}. `kubeadm join` fails while it is listed.', member.name);
	const byHand = [manual(text, { calls: [etcdctl(asked, 'member', 'remove', member.id)] })];
	return [look, manual(text, { calls: [quorum(voters, 'member', 'remove', member.id)], byHand }), ...join];
}
