import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { hasOneMember } from '../../etcd/analysis/whole-cluster.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { kubeconfigOf } from '../analysis/certificates.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, placeOfData } from '../analysis/machine.ts';
import { byHand, findFormerData } from '../analysis/steps.ts';
import { hasFounded } from '../analysis/founded.ts';

/** On the first node of a new cluster, the kubelet gets its files within seconds of the start of etcd, in any order. */
const marginMs = 60_000;

/** With an empty data directory, the etcd of the first node forms a new cluster. It is healthy, and has none of the objects. */
export default hostCheck({
	id: 'host/data-new',
	title: 'etcd has started without the data of the cluster',
	remedy: 'Find the former data directory. Do not set the node up again.',
	severity: 'error',
	layer: 'etcd',
	reads: ['logs', 'certificates'],
	cluster: {
		uses: ['statuses', 'memberLists', 'namespaces', 'nodes'],
		allows: ({ state }, facts) => hasOneMember(facts) && !hasOlderObjects(state, facts),
	},
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		const joinedAt = joinTimeOf(state);
		// If etcd was read on further hosts, the comparison of their clusters says more.
		const isCompared = all.some(other => other !== machine && componentIn(other.state, 'etcd'));
		if (!etcd?.process || isCompared || !hasFounded(etcd) || joinedAt === undefined) {
			return;
		}
		if (joinedAt + marginMs < etcd.process.startedAt) {
			const path = state.etcdData?.path;
			const ago = formatDuration(state.now - etcd.process.startedAt);
			yield {
				message: t('etcd on {0} formed a new cluster {1} ago, but the node is older.', name, ago),
				because:
					path === undefined
						? t('etcd started with an empty data directory')
						: t('etcd started with an empty data directory {0}', path),
				effect: t('The objects of the cluster are missing on {0}', name),
				place: placeOfData(etcd, state),
				explains: ['etcd/single-member'],
				steps: [
					{ ...findFormerData(machine), isProof: true },
					diagnoseHosts(t('If the cluster has other control plane nodes, they can still have the data.')),
					{
						...byHand(machine, t('Only if no copy is left, restore a snapshot.'), ['quorum', 'snapshot', 'list']),
						discardsData: true,
						keeps: [],
					},
				],
			};
		}
	},
});

/** An etcd that started empty cannot have them. */
function hasOlderObjects(state: HostState, { namespaces, nodes }: Partial<Facts>): boolean {
	const startedAt = componentIn(state, 'etcd')?.process?.startedAt ?? 0;
	const objects = [...(namespaces?.objects ?? []), ...(nodes?.objects ?? [])];
	return objects.some(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '') + marginMs < startedAt);
}

/**
 * kubeadm moves the certificate out of the kubelet's kubeconfig only after the cluster has issued one. On the first node,
 * the certificate is older than etcd, and only the change of the kubeconfig shows that the cluster worked.
 */
function joinTimeOf(state: HostState): number | undefined {
	const kubelet = componentIn(state, 'kubelet');
	const kubeconfig = kubelet && kubeconfigOf(kubelet, state);
	const issued = kubeconfig?.clientCertificate === kubeconfig?.path ? undefined : kubeconfig?.clientCertificate;
	const issuedAt = state.certificates.find(({ path }) => path === issued)?.modifiedAt;
	return issuedAt && Math.max(issuedAt, kubeconfig?.modifiedAt ?? 0);
}
