import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell-command.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual, onHost } from '../../model/action.ts';

/** An API server that starts without etcd exits, so etcd is the first suspect. It can also be only the network. */
export default manualCause({
	id: 'kubernetes/api-server-silent',
	title: 'API server does not respond',
	needs: ['apiServerHealth'],
	explains: ['kubernetes/api-server-not-ready'],
	*find({ apiServerHealth: { silence } }) {
		if (silence) {
			const endpoints = silence.etcdUrls.join(',') || 'URLS';
			yield {
				because: t('the API server does not respond'),
				evidence: [silence.reason],
				action: [
					manual(t('Check the network path from this machine to the API server, such as a VPN or a load balancer.')),
					manual(t('Check whether etcd and the API server run.'), {
						host: t('each control plane node'),
						calls: [onHost('crictl', 'ps', '--all', '--name=etcd|kube-apiserver')],
					}),
					manual(
						t(
							'Diagnose etcd by its client URLs, with its certificates: `{0}`. Do not restore a snapshot yet.',
							shellCommand(['quorum', 'diagnose', '--endpoints', endpoints]),
						),
					),
				],
				impact: 'outage',
			};
		}
	},
});
