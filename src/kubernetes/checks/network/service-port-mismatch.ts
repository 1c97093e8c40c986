import { check, pause } from '../../../engine/check.ts';
import { containersOf } from '../../analysis/pods.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { podsSelected } from '../../analysis/selectors.ts';
import { jsonEntriesOf, fieldOf, itemsOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The Service has endpoints, but no container listens on the target port. */
export default check({
	id: 'kubernetes/service-port-mismatch',
	title: 'Service targetPort does not exist in its pods',
	remedy: 'Set targetPort to a port number or a port name of the containers.',
	severity: 'warning',
	needs: ['services', 'pods'],
	*run({ services, pods }) {
		for (const service of services.objects) {
			if (itemsOf(service, 'spec', 'ports').every(port => textOf(port, 'targetPort') === undefined)) {
				continue;
			}
			yield pause;
			const selector = jsonEntriesOf(service, 'spec', 'selector');
			const [pod] =
				selector.length === 0
					? []
					: podsSelected(pods.objects, service.metadata.namespace, { matchLabels: Object.fromEntries(selector) });
			const ports = containersOf(fieldOf(pod, 'spec')).flatMap(container => itemsOf(container, 'ports'));
			for (const [index, port] of (pod === undefined ? [] : itemsOf(service, 'spec', 'ports')).entries()) {
				const target = textOf(port, 'targetPort');
				// A container can listen on a port that it does not declare.
				if (target !== undefined && !ports.some(each => textOf(each, 'name') === target)) {
					yield problemWith(
						service,
						t(
							'{0} has targetPort "{1}", but pod {2} has no port with that name.',
							called(service),
							target,
							pod?.metadata.name ?? '',
						),
						{ anchor: fieldAnchor(service, 'spec', 'ports', index, 'targetPort') },
					);
				}
			}
		}
	},
});
