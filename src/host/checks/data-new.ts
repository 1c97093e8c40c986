import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { kubeconfigOf } from '../analysis/certificates.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, placeOfData } from '../analysis/machine.ts';
import { byHand, findFormerData } from '../analysis/steps.ts';

/** With an empty data directory, the etcd of the first node forms a new cluster. It is healthy, and has none of the objects. */
export default hostCheck({
	id: 'host/data-new',
	title: 'etcd has started without the data of the cluster',
	remedy: 'Find the former data directory. Do not set the node up again.',
	severity: 'error',
	layer: 'etcd',
	reads: ['logs', 'certificates'],
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		const joinedAt = joinTimeOf(state);
		// With further members, the comparison of their clusters says more.
		const isOnly = all.every(other => other === machine || !componentIn(other.state, 'etcd'));
		if (!etcd?.process || !isOnly || !hasFounded(etcd) || joinedAt === undefined) {
			return;
		}
		if (joinedAt < etcd.process.startedAt) {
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

/** After a restore, and with any other data, etcd logs "restarting local member". */
function hasFounded({ log, flags }: HostComponent): boolean {
	const isAlone = flags['initial-cluster-state'] !== 'existing' && !flags['initial-cluster']?.includes(',');
	return isAlone && log?.lines.some(line => line.includes('"msg":"starting local member"')) === true;
}

/** kubeadm moves the certificate out of the kubelet's kubeconfig only after the cluster has issued one. */
function joinTimeOf(state: HostState): number | undefined {
	const kubelet = componentIn(state, 'kubelet');
	const kubeconfig = kubelet && kubeconfigOf(kubelet, state);
	const issued = kubeconfig?.clientCertificate === kubeconfig?.path ? undefined : kubeconfig?.clientCertificate;
	return state.certificates.find(({ path }) => path === issued)?.modifiedAt;
}
