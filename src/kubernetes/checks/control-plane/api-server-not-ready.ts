import { check } from '../../../engine/check.ts';
import { t } from '../../../base/localize.ts';
import { isStopped } from '../../../procedures/find-place.ts';
import { inWords } from '../../../procedures/in-words.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';
import { describeSilence, reachCluster } from '../../../procedures/reach-cluster.ts';

/** A load balancer sends no traffic to an API server that is not ready. The kubelet restarts one that is not live. */
export default check({
	id: 'kubernetes/api-server-not-ready',
	title: 'API server is not ready',
	remedy: onControlPlane('Check the log of the kube-apiserver pod for the failing check.'),
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['apiServerHealth'],
	// Source: kubernetes.io, Kubernetes API health endpoints
	*run({ apiServerHealth: { livez, readyz, silence, place } }) {
		if (silence && place) {
			const isUnconnected = silence.isUnconnected === true;
			yield {
				message: `${describeSilence(place, isUnconnected)} ${silence.reason}`,
				remedy: inWords(reachCluster(place, isUnconnected)),
				severity: isStopped(place, isUnconnected) ? 'warning' : 'error',
				subject: { kind: 'cluster' },
			};
			return;
		}
		if (silence) {
			yield {
				message: t('The API server is not responding. {0}', silence.reason),
				remedy: t('Check the network path to the API server, then whether etcd and the API server run.'),
				subject: { kind: 'cluster' },
			};
			return;
		}
		const failing = [...readyz.checks, ...livez.checks].filter(({ ok, name }) => !ok && !isOfEtcd(name));
		const names = [...new Set(failing.map(({ name }) => name))];
		// Failures of etcd have their own check.
		const isEtcdAlone = names.length === 0 && readyz.checks.some(({ ok }) => !ok);
		if (!readyz.ok && !isEtcdAlone) {
			const what = names.length > 0 ? names.join(', ') : '/readyz';
			yield {
				message: livez.ok
					? t('The API server is not ready: {0} fails.', what)
					: t('The API server is neither ready nor live ({0} fails). The kubelet will restart it.', what),
				subject: { kind: 'cluster' },
			};
		} else if (!livez.ok && !isEtcdAlone) {
			yield { message: t('The API server is ready, but /livez fails.'), subject: { kind: 'cluster' } };
		}
	},
});

function isOfEtcd(name: string): boolean {
	return /^etcd\b/.test(name);
}
