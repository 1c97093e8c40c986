import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { manualCause } from '../../engine/cause.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { manual } from '../../model/action.ts';
import { isStopped } from '../../procedures/find-place.ts';
import { nameLocalCluster } from '../../procedures/local-nodes.ts';
import { reachCluster } from '../../procedures/reach-cluster.ts';

/**
 * The API server does not respond. It exits if it starts without etcd, so check etcd first. It can also be only the network.
 * A local cluster is usually just stopped.
 */
export default manualCause({
	id: 'kubernetes/api-server-silent',
	title: 'API server is not responding',
	needs: ['apiServerHealth'],
	explains: ['kubernetes/api-server-not-ready'],
	isFallback: true,
	*find({ apiServerHealth: { silence, place } }) {
		if (silence && place) {
			const isUnconnected = silence.isUnconnected === true;
			const stopped = isStopped(place, isUnconnected) && {
				variant: { id: 'kubernetes/api-server-silent', title: t('Local cluster is not running') },
				effect: t('The API server is not responding'),
				because: t('the {0} is not running', nameLocalCluster(place)),
				isFallback: false,
				isPointer: false,
			};
			yield {
				because: t('the API server is not responding'),
				evidence: [silence.reason],
				action: reachCluster(place, isUnconnected),
				impact: 'outage',
				isPointer: true,
				...stopped,
			};
		} else if (silence) {
			const endpoints = silence.etcdUrls.join(',') || 'URLS';
			yield {
				because: t('the API server is not responding'),
				evidence: [silence.reason],
				action: [
					diagnoseHosts(
						t('Diagnose the control plane nodes to find what is failing. Do not restore a snapshot yet.'),
						silence.etcdUrls.map(hostOf),
					),
					manual(t('Check the network path from this machine to the API server, such as a VPN or a load balancer.')),
					manual(
						t(
							'Without SSH, diagnose etcd by its client URLs, with its certificates: `{0}`.',
							shellCommand(['quorum', 'diagnose', '--endpoints', endpoints]),
						),
					),
				],
				impact: 'outage',
				isPointer: true,
			};
		}
	},
});
