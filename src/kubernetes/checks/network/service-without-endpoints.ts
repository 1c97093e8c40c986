import { check, pause } from '../../../engine/check.ts';
import { endpointsOfService, isEndpointReady } from '../../analysis/endpoints.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { podsSelected } from '../../analysis/selectors.ts';
import { jsonEntriesOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Connections to the Service are refused or time out. */
export default check({
	id: 'kubernetes/service-without-endpoints',
	title: 'Service has no ready endpoints',
	remedy: 'Make the selector match the labels of the pods, and make sure that the pods are ready.',
	severity: 'error',
	symptomOf: ['dependent'],
	needs: ['services', 'endpointSlices', 'pods'],
	*run({ services, endpointSlices, pods }) {
		for (const service of services.objects) {
			yield pause;
			const selector = jsonEntriesOf(service, 'spec', 'selector');
			const { namespace, name } = service.metadata;
			if (
				selector.length === 0 ||
				textOf(service, 'spec', 'type') === 'ExternalName' ||
				endpointsOfService(endpointSlices.objects, namespace, name).some(isEndpointReady)
			) {
				continue;
			}
			const matching = podsSelected(pods.objects, namespace, { matchLabels: Object.fromEntries(selector) });
			const isIdle = matching.length === 0;
			yield problemWith(
				service,
				isIdle
					? t('{0} does not select any pods.', called(service))
					: t('{0} selects {1} pods, but none of them is ready.', called(service), matching.length),
				// Without matching pods, the workload may be scaled down on purpose.
				{ severity: isIdle ? 'warning' : 'error' },
			);
		}
	},
});
