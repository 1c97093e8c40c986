import { shellCommand } from '../../../base/shell/shell-command.ts';
import { check } from '../../../engine/check.ts';
import { endWords, isLost } from '../../analysis/endings.ts';
import { readStatusesAmong } from '../../analysis/node-restarts.ts';
import { isOlder } from '../../analysis/time.ts';
import { perWorkload, workloadPods } from '../../analysis/workloads/workloads.ts';
import { t } from '../../../base/localize.ts';
import { findUnsettledPods } from '../../analysis/workloads/unsettled-pods.ts';

/** Each restart interrupts the requests in progress. */
export default check({
	id: 'kubernetes/container-restarts-often',
	title: 'Container restarts often',
	remedy: 'Check the log of its last run with `kubectl logs POD -n NAMESPACE -c CONTAINER --previous`.',
	severity: 'warning',
	symptomOf: ['nodeDown', 'dependent'],
	needs: ['pods', 'now'],
	acceptsPartial: true,
	params: {
		restarts: {
			default: 5,
			unit: 'count',
			description: 'Number of restarts that causes a warning',
			source: 'popeye: 5',
		},
		hours: {
			default: 24,
			unit: 'hours',
			description: 'Maximum age of the last restart, in hours',
			source: 'Quorum default: older restarts no longer matter',
		},
	},
	*run({ pods, now }, { restarts, hours }) {
		const sights = workloadPods(findUnsettledPods(pods.objects)).flatMap(pod =>
			readStatusesAmong(pod, pods.objects)
				.filter(
					each =>
						each.restarts >= restarts &&
						each.waiting === undefined &&
						each.ended !== undefined &&
						!isLost(each.ended) &&
						!isOlder(now, each.ended.finishedAt, hours * 3_600_000),
				)
				.map(each => ({
					pod,
					key: each.name,
					data: { container: each.name },
					detail: t('container {0} restarted {1} {1|time|times}; {2}.', each.name, each.restarts, endWords(each.ended)),
				})),
		);
		for (const { about, label, detail, workload, key } of perWorkload(sights)) {
			const where = [about.pods?.[0] ?? workload.name, '-n', workload.namespace ?? 'default', '-c', key];
			const remedy = t(
				'Check the log of its last run with `{0}`.',
				shellCommand(['kubectl', 'logs', ...where, '--previous']),
			);
			yield { message: t('{0}: {1}', label, detail), remedy, ...about };
		}
	},
});
