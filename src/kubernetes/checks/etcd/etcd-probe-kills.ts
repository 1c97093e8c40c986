import { check } from '../../../engine/check.ts';
import { imageOf, imageVersionOf } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';
import { textOf } from '../../../model/kubernetes.ts';
import { seenPods } from '../../analysis/seen-pods.ts';
import { compareVersions } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { inManifest } from '../../../procedures/node-remedies.ts';

/** `/health` fails without a leader or with an alarm. A liveness probe on it restarts healthy members. */
export default check({
	id: 'kubernetes/etcd-probe-kills',
	title: 'etcd liveness probe restarts healthy members',
	remedy: inManifest(
		'Use /livez for the liveness probe and /readyz for the readiness probe. Change one node at a time, and only while the cluster tolerates a failure.',
		'Upgrade to a version whose liveness probe uses /livez.',
	),
	severity: 'warning',
	needs: ['pods'],
	acceptsPartial: true,
	// Source: kubernetes/kubernetes #124465, etcd #14497
	*run({ pods }) {
		for (const pod of yield* seenPods(pods.objects, 'etcd')) {
			const path = textOf(pod, 'spec', 'containers', 0, 'livenessProbe', 'httpGet', 'path') ?? '';
			const version = imageVersionOf(imageOf(pod));
			const knowsLivez = version !== undefined && compareVersions(version, { major: 3, minor: 5, patch: 11 }) >= 0;
			// With this parameter, `/health` ignores alarms and a missing leader.
			if (knowsLivez && path.startsWith('/health') && !path.includes('exclude=NOSPACE&serializable=true')) {
				yield problemWith(pod, t('The kubelet restarts {0} whenever {1} fails.', called(pod), path), {
					anchor: flagAnchor('etcd'),
				});
			}
		}
	},
});
