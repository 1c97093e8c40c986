import { check } from '../../../engine/check.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { conditionOf, numberOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The workload is not scaled up under load, and not scaled down without it. */
export default check({
	id: 'kubernetes/autoscaler-stuck',
	title: 'HorizontalPodAutoscaler cannot scale',
	remedy: 'Restore the metrics that it reads (metrics-server), or refer to an existing workload.',
	severity: 'warning',
	symptomOf: ['dependent'],
	needs: ['horizontalPodAutoscalers'],
	acceptsPartial: true,
	*run({ horizontalPodAutoscalers }) {
		for (const autoscaler of horizontalPodAutoscalers.objects) {
			const [able, active, limited] = ['AbleToScale', 'ScalingActive', 'ScalingLimited'].map(type =>
				conditionOf(autoscaler, type),
			);
			if (able?.status === 'False') {
				yield problemWith(autoscaler, t('{0} cannot scale: {1}', called(autoscaler), able.message || able.reason), {
					condition: able,
				});
			} else if (active?.status === 'False' && active.reason !== 'ScalingDisabled') {
				yield problemWith(
					autoscaler,
					t('{0} cannot read its metrics: {1}', called(autoscaler), active.message || active.reason),
					{
						condition: active,
					},
				);
			} else if (limited?.status === 'True' && limited.reason === 'TooManyReplicas') {
				yield problemWith(
					autoscaler,
					t(
						'{0} is at its maximum of {1} {1|replica|replicas}.',
						called(autoscaler),
						numberOf(autoscaler, 'spec', 'maxReplicas') ?? '?',
					),
					{ condition: limited, severity: 'info' },
				);
			}
		}
	},
});
