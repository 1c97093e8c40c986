import { check } from '../../../engine/check.ts';
import { t } from '../../../base/localize.ts';
import { onControlPlane } from '../../../procedures/node-remedies.ts';

/** Without etcd, an API server only serves its cache, and its kubelet restarts it. */
export default check({
	id: 'kubernetes/api-server-loses-etcd',
	title: 'API server cannot reach etcd',
	remedy: onControlPlane(
		'If all API servers report this, etcd has lost quorum. If only one does, check its etcd member and its etcd client certificate.',
	),
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['apiServerHealth'],
	helps: ['cacheSample'],
	// Source: kubernetes.io, Kubernetes API health endpoints
	*run({ apiServerHealth: { livez, readyz, silence }, cacheSample }) {
		const failing = [...readyz.checks, ...livez.checks].find(({ ok, name }) => !ok && /^etcd\b/.test(name));
		if (failing && cacheSample.length > 0) {
			yield {
				message: t('The API server check "{0}" failed once, but reads from etcd work.', failing.name),
				severity: 'warning',
				remedy: t('Diagnose again. If the check fails often, check the load of the node and the disk latency of etcd.'),
				subject: { kind: 'cluster' },
			};
		} else if (failing) {
			yield {
				message: t('The API server check "{0}" fails: etcd is not reachable.', failing.name),
				subject: { kind: 'cluster' },
			};
		} else if (silence) {
			yield { unknown: t('The API server is not responding.'), missing: ['apiServerHealth'] };
		} else if (readyz.checks.length === 0 && !readyz.ok) {
			yield { unknown: t('The API server does not list its health checks.'), missing: ['apiServerHealth'] };
		}
	},
});
