import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { cause } from '../../engine/cause.ts';
import { isOfWholeCluster } from '../../engine/off-limits.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { hostOf as hostOfMember } from '../../etcd/steps/steps.ts';
import { rejoinHostSteps } from '../../host/rejoin-steps.ts';
import type { Finding } from '../../model/finding.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { isManaged } from '../../procedures/vendor.ts';
import { membershipOf, type EtcdNode } from '../../kubernetes/analysis/etcd/former-members.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';

/** A node that is no longer a member must not start with its old data, whatever else is wrong with it. So this cause replaces all others about it. */
export default cause({
	id: 'kubernetes/node-not-a-member',
	title: 'Node is no longer a member of etcd',
	isProved: true,
	needs: ['statuses', 'memberLists'],
	uses: ['pods', 'nodes', 'hosts', 'manifests', 'now', 'etcdAccess'],
	explains: nodeSymptoms,
	explainsAny: true,
	cautionIfCrashed: () =>
		t('Check the member list of etcd first. Do not start the kubelet or etcd of a node that is not in it.'),
	*find(facts, findings) {
		const { members, former } = membershipOf(facts);
		const [first] = former;
		const [member] = members;
		if (!first || !member) {
			return;
		}
		const names = former.map(({ name }) => name);
		const found = installationOf(facts, first.name);
		// kubeadm joins only a node that also has the control plane.
		const installation = isManaged(found) ? found : ({ kind: first.isStacked ? 'kubeadm' : 'unknown' } as const);
		yield {
			because:
				names.length === 1
					? t('{0} has an etcd pod or data, but is no longer a member', first.name)
					: t('{0} have an etcd pod or data, but are no longer members', namesOf(names)),
			evidence: [t('The member list contains only {0}.', namesOf(members.map(({ name, id }) => name || id)))],
			action: rejoinHostSteps(former, installation, hostOfMember(listedMember(member)), facts.now ?? 0),
			reliesOn: { noSplitBrain: true },
			impact: 'redundancy',
			explains: findings.filter(finding => !isOfWholeCluster(finding) && former.some(node => isAbout(finding, node))),
			offLimits: {
				aliases: new Set(former.flatMap(({ aliases }) => aliases)),
				warning: t('Leave out {0}: no longer in the member list of etcd.', allNamesOf(names)),
				remedy: t(
					'Do not start the kubelet or etcd of this node with its old data. Follow the steps of the cause instead.',
				),
			},
		};
	},
});

function isAbout(finding: Finding, { aliases }: EtcdNode): boolean {
	const { subject, location } = finding;
	if (subject.kind === 'member') {
		return aliases.includes(subject.name ?? '') || aliases.includes(hostOf(subject.endpoint));
	}
	// The files of a host are named "HOST:PATH".
	return aliases.some(name => aboutNode(finding, name) || location?.file.startsWith(`${name}:`));
}
