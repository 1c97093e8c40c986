import { check, pause } from '../../../engine/check.ts';
import { endpointsOfService, isEndpointReady } from '../../analysis/endpoints.ts';
import { called, problemWith, subjectOfObject } from '../../analysis/problem.ts';
import { findByName, type Lists } from '../../analysis/lookup.ts';
import { isIdleByDesign } from '../../analysis/applications/idle-service.ts';
import { backendOf, isScaledToZero } from '../../analysis/backends.ts';
import { controllerOf } from '../../analysis/owners.ts';
import { phaseOf } from '../../analysis/pods.ts';
import type { Problem } from '../../../model/finding.ts';
import { lacksLabels, selectorOf } from '../../analysis/applications/service-match.ts';
import { isFinished, isPodReady } from '../../analysis/recovery.ts';
import { inNamespace, podsSelected } from '../../analysis/selectors.ts';
import {
	covers,
	fieldOf,
	isRow,
	isWhole,
	numberOf,
	objectLabel,
	textOf,
	type KubeObject,
	type Listing,
	type ObjectReference,
} from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Connections to the Service are refused or time out. */
export default check({
	id: 'kubernetes/service-without-endpoints',
	title: 'Service has no ready endpoints',
	remedy: 'Make the selector match the labels of the pods, and make sure that the pods are ready.',
	severity: 'error',
	symptomOf: ['dependent'],
	needs: ['services', 'endpointSlices', 'pods'],
	uses: ['deployments', 'statefulSets', 'daemonSets', 'horizontalPodAutoscalers'],
	acceptsPartial: true,
	*run(facts) {
		const { services, endpointSlices, pods } = facts;
		for (const service of services.objects) {
			yield pause;
			const [selector, { namespace, name }] = [selectorOf(service), service.metadata];
			const endpoints = endpointsOfService(endpointSlices.objects, namespace, name);
			if (!selector || textOf(service, 'spec', 'type') === 'ExternalName' || endpoints.some(isEndpointReady)) {
				continue;
			}
			const matching = podsSelected(pods.objects, namespace, selector).filter(pod => !hasDoneItsWork(pod));
			// Most saved output has no EndpointSlices, and a table of pods has no labels.
			const hasAllPods = covers(pods, namespace) && !inNamespace(pods.objects, namespace).some(lacksLabels);
			const isServed = matching.some(isPodReady) || fieldOf(service, 'spec', 'publishNotReadyAddresses') === true;
			const isShownEmpty = numberOf(service, 'status', 'printed', 'endpoints') === 0;
			if (!covers(endpointSlices, namespace) && (!(hasAllPods || isShownEmpty) || isServed)) {
				continue;
			}
			yield* matching.length === 0 ? judgeIdle(facts, service, hasAllPods) : [describeUnserved(service, matching)];
		}
		for (const slice of endpointSlices.objects.filter(each => !isWhole(each))) {
			const service = findUnservedService(slice, services, endpointSlices);
			if (service && !isIdleByDesign(facts, { ...slice, kind: 'Service' })) {
				const message = t('{0} has no ready endpoints.', objectLabel(service));
				yield { message, subject: subjectOfObject(service), severity: 'warning' };
			}
		}
	},
});

/** The pods of a Job often have the labels of their application. */
function hasDoneItsWork(pod: KubeObject): boolean {
	return phaseOf(pod) === 'Succeeded' || (isFinished(pod) && controllerOf(pod)?.kind === 'Job');
}

function describeUnserved(service: KubeObject, pods: readonly KubeObject[]): Problem {
	return problemWith(
		service,
		pods.some(isPodReady)
			? t('{0} has no ready endpoints.', called(service))
			: t('{0} selects {1} {1|pod|pods}, but {1|it is not|none of them is} ready.', called(service), pods.length),
	);
}

/** Without matching pods, the workload may be scaled down on purpose. */
function* judgeIdle(lists: Lists, service: KubeObject, hasAllPods: boolean): Generator<Problem> {
	if (isIdleByDesign(lists, service)) {
		return;
	}
	const { workloads } = backendOf(lists, service);
	const [stopped] = workloads.every(isScaledToZero) ? workloads : [];
	if (stopped) {
		yield problemWith(service, t('{0} has no pods, because {1} is scaled to 0.', called(service), called(stopped)), {
			severity: 'warning',
			remedy: t('If clients need the Service, scale the workload up.'),
		});
		return;
	}
	const message = hasAllPods
		? t('{0} does not select any pods.', called(service))
		: t('{0} has no ready endpoints.', called(service));
	yield problemWith(service, message, { severity: 'warning' });
}

/** Older components hold their lock in an Endpoints object that has no Service. No name of a Service has a dot. */
const lock = /^kube-(?:scheduler|controller-manager)$|\./;

/** For endpoints in the output of kubectl, if it does not show the selector of their Service. */
function findUnservedService(slice: KubeObject, services: Listing, slices: Listing): ObjectReference | undefined {
	const { namespace } = slice.metadata;
	const name = textOf(slice, 'metadata', 'labels', 'kubernetes.io/service-name') ?? '';
	const service = findByName(services, namespace, name);
	const isLeft = service ? isRow(service) && !selectorOf(service) : !covers(services, namespace) && !lock.test(name);
	return name !== '' && isLeft && !endpointsOfService(slices.objects, namespace, name).some(isEndpointReady)
		? { apiVersion: 'v1', kind: 'Service', ...(namespace !== undefined && { namespace }), name }
		: undefined;
}
