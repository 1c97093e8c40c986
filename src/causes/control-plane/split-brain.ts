import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { cause } from '../../engine/cause.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { contentsInWords, stopAndReplace } from '../../etcd/steps/member-steps.ts';
import { componentIn } from '../../host/analysis/machine.ts';
import { manual, onHost, type Step } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { clusterIdOf } from '../../model/members.ts';
import { findSplitBrain, type SplitBrain, type StackedNode } from '../../kubernetes/analysis/etcd/split-brain.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { findPlace } from '../../procedures/find-place.ts';

const sign = 'kubernetes/etcd-split';

/** Each side misses the members and the reports of the other. */
const ofBothSides: readonly CheckId[] = [
	'etcd/cluster-ids-differ',
	'etcd/member-lists-differ',
	'etcd/single-member',
	'kubernetes/api-endpoints-differ',
	'kubernetes/api-server-missing',
	'kubernetes/cache-newer-than-etcd',
	'kubernetes/etcd-member-without-node',
	'kubernetes/leader-flaps',
	'kubernetes/leader-lost',
];

/**
 * The etcd of a control plane node has formed a cluster of its own, usually by a restore on only that node. Behind a load
 * balancer, clients read and write both states in turn.
 */
export default cause({
	id: 'kubernetes/split-brain',
	title: 'API servers use different etcd clusters (split brain)',
	isProved: true,
	needs: ['now'],
	uses: ['hosts', 'pods', 'podLogs', 'statuses', 'memberLists', 'metrics', 'manifests'],
	explains: nodeSymptoms,
	explainsAny: true,
	*find(facts, findings) {
		const signs = findings.filter(({ check }) => check === sign);
		const split = signs.length > 0 ? findSplitBrain(facts) : undefined;
		if (!split) {
			return;
		}
		const { apart, others } = split;
		const where = allNamesOf(apart.map(({ name }) => name));
		const rest = others.length > 0 ? allNamesOf(others.map(({ name }) => name)) : t('the other nodes');
		const serving = apart.filter(({ hasApiServer }) => hasApiServer);
		const known = { statuses: [], memberLists: [], ...facts };
		const isApart = (finding: Finding): boolean =>
			apart.some(node => listAliases(node).some(name => aboutNode(finding, name)));
		// The objects that this run has read can be those of the smaller side, in which all other nodes look dead.
		const isOwn = (finding: Finding): boolean =>
			signs.includes(finding) ||
			ofBothSides.includes(finding.check) ||
			(nodeSymptoms.includes(finding.check) && (finding.subject.kind !== 'member' || isApart(finding))) ||
			(finding.check.startsWith('host/') && isApart(finding));
		yield {
			effect:
				serving.length > 0
					? t('The API server on {0} serves and accepts other data than {1}', where, rest)
					: t('the data on {0} differs from {1}', where, rest),
			because: t('its etcd has formed a cluster of its own, as after a restore on only that node'),
			evidence: [
				...signs.map(({ message }) => message),
				...contentsInWords(
					[...apart, ...others.slice(0, 1)].map(({ name, clientUrl }) => ({ id: '', name, endpoint: clientUrl })),
					known,
				),
			],
			action: [
				...serving.map(node => stopApiServer(node, rest)),
				manual(
					findPlace(known)
						? t('Decide whose data you need. If it is that of {0}, skip the next steps.', where)
						: t(
								'Decide whose data you need. If it is that of {0}, skip the next steps: save a snapshot of both sides, and compare all hosts with `quorum recover assess --hosts hosts.json`.',
								where,
							),
				),
				...rejoin(split, known),
			],
			impact: 'writes',
			layer: 'api-server',
			anchor: { kind: 'flag', component: 'etcd', flags: ['data-dir'], member: apart[0]?.nodeName ?? '' },
			explains: findings.filter(isOwn),
			offLimits: {
				aliases: new Set(apart.flatMap(listAliases)),
				warning: t('Leave out {0}: its etcd has other data.', where),
				remedy: t('Keep the API server on {0} stopped until its etcd has joined the other members.', where),
			},
		};
	},
});

function listAliases({ name, nodeName, clientUrl }: StackedNode): string[] {
	return [name, nodeName, hostOf(clientUrl)];
}

/** Where the manifest is, and where the kubelet does not see it. */
function findManifestPaths({ machine }: StackedNode): readonly [string, string] {
	const [path = '/etc/kubernetes/manifests/kube-apiserver.yaml'] =
		(machine && componentIn(machine.state, 'kube-apiserver')?.manifests) ?? [];
	return [path, '/etc/kubernetes/kube-apiserver.yaml.stopped'];
}

function stopApiServer(node: StackedNode, rest: string): Step {
	return {
		kind: 'run',
		text: t('Stop the API server on {0} first, so that all clients get the same data.', node.name),
		warning: t('If only {0} has the data that you need, stop the API servers on {1} instead.', node.name, rest),
		host: node.name,
		calls: [onHost('mv', ...findManifestPaths(node))],
		intent: { to: 'follow-recipe' },
	};
}

/** Only the members of the majority can replace a member, so they must have responded. */
function rejoin(
	{ apart, others, clusterId }: SplitBrain,
	facts: Pick<Facts, 'statuses' | 'memberLists' | 'now'>,
): Step[] {
	const [node, ...more] = apart;
	if (!node?.member || more.length > 0 || clusterIdOf(facts) !== clusterId) {
		const hosts = others.length > 0 ? [...others, ...apart].map(({ name }) => name) : [];
		return [diagnoseHosts(t('Diagnose all control plane nodes, for the steps that replace the member.'), hosts)];
	}
	const [path, aside] = findManifestPaths(node);
	return [
		...stopAndReplace(node.member, facts),
		manual(t('When {0} has joined, put the manifest of its API server back.', node.name), {
			host: node.name,
			calls: [onHost('mv', aside, path)],
		}),
	];
}
