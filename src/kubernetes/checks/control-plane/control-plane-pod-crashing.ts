import { check } from '../../../engine/check.ts';
import { endWords, isLost } from '../../analysis/endings.ts';
import { readStatusesAmong } from '../../analysis/node-restarts.ts';
import { componentOf } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';
import { isOlder } from '../../analysis/time.ts';
import { seenPods } from '../../analysis/seen-pods.ts';
import { keepsCrashing } from '../../analysis/workloads/instances.ts';
import { t } from '../../../base/localize.ts';

/** The component works only for short periods, and the kubelet increases the delay before each restart. */
export default check({
	id: 'kubernetes/control-plane-pod-crashing',
	title: 'Control plane pod is crashing',
	remedy: 'Check the log of its last run, and compare its manifest with the manifests on the other nodes.',
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['pods', 'now'],
	acceptsPartial: true,
	params: {
		recentMinutes: {
			default: 10,
			unit: 'minutes',
			description: 'Time after a crash in which it is still reported, although the container runs again',
			source: 'The kubelet resets its restart back-off after 10 min without a crash',
		},
		restarts: {
			default: 3,
			unit: 'count',
			description: 'Number of restarts that causes a warning after a recent crash',
			source: 'Quorum default: an upgrade or a reboot causes one or two restarts',
		},
	},
	*run({ pods, now }, { recentMinutes, restarts }) {
		for (const pod of yield* seenPods(pods.objects)) {
			for (const { name, waiting, ended, restarts: count } of readStatusesAmong(pod, pods.objects)) {
				const anchor = flagAnchor(componentOf(pod) ?? name);
				if (waiting?.reason === 'CrashLoopBackOff') {
					const message =
						ended?.exitCode === 0
							? t('{0} keeps exiting: {1}.', called(pod), endWords(ended))
							: t('{0} keeps crashing: {1}.', called(pod), endWords(ended));
					yield problemWith(pod, message, {
						data: { container: name },
						anchor,
					});
				} else if (
					ended &&
					!isLost(ended) &&
					componentOf(pod) !== 'etcd' &&
					(count >= restarts || keepsCrashing(pod, pods.objects, now)) &&
					!isOlder(now, ended.finishedAt, recentMinutes * 60_000)
				) {
					yield problemWith(
						pod,
						count === 1
							? t('{0} restarted once. Its last run ended recently: {1}.', called(pod), endWords(ended))
							: t('{0} restarted {1} times. Its last run ended recently: {2}.', called(pod), count, endWords(ended)),
						{
							data: { container: name },
							severity: 'warning',
							anchor,
						},
					);
				}
			}
		}
	},
});
