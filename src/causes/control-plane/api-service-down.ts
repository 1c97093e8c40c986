import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { kubectl, manual, type Step } from '../../model/action.ts';
import { conditionOf, fieldOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { serviceOf } from '../../kubernetes/analysis/webhooks.ts';
import { callFaultOf, serviceFaultOf, type BackendFault } from '../../kubernetes/analysis/backend-fault.ts';
import { onObject, shortName } from '../../kubernetes/steps/object-steps.ts';

/**
 * The Service, the pods or the certificate of an aggregated API do not work. Autoscalers can then stop, and namespaces
 * cannot be deleted.
 */
export default cause({
	id: 'kubernetes/api-service-down',
	title: 'Aggregated API is not available',
	needs: ['apiServices', 'now'],
	uses: [...dependencyFacts, 'podLogs'],
	acceptsPartial: true,
	explains: dependentChecks,
	*find(facts, findings) {
		const down = facts.apiServices.objects.filter(api => conditionOf(api, 'Available')?.status === 'False');
		for (const all of Map.groupBy(down, api => JSON.stringify(serviceOf(fieldOf(api, 'spec')))).values()) {
			const [first] = all;
			if (!first) {
				continue;
			}
			const bundle = { before: '--patch={"spec":{"caBundle":"', variable: 'CA_BUNDLE', after: '"}}' };
			const fault =
				serviceFaultOf(facts, fieldOf(first, 'spec')) ??
				reportedFaultOf(first) ??
				callFaultOf(conditionOf(first, 'Available')?.message ?? '', [onObject('patch', first, '--type=merge', bundle)]);
			if (fault.isStarting) {
				continue;
			}
			const { findings: explains, keys, links } = dependentsOf(facts, findings, [...all, ...fault.broken]);
			const groups = namesOf(all.map(api => textOf(api, 'spec', 'group') ?? api.metadata.name));
			const stuck = stuckIn([...keys]);
			const isGone = facts.services !== undefined && conditionOf(first, 'Available')?.reason === 'ServiceNotFound';
			yield {
				about: groups,
				effect: stuck ?? t('Requests to an aggregated API fail'),
				because: t('the API {0} is not available: {1}', groups, fault.reason),
				evidence: [...fault.evidence, ...links.slice(0, 1)],
				action: isGone ? [...fault.steps, unregister(all)] : fault.steps,
				impact: 'workloads',
				layer: 'admission',
				anchor: fault.anchor ?? fieldAnchor(first, 'spec', 'service'),
				explains,
			};
		}
	},
});

/** What the API server says of the Service, which saved output can lack. */
function reportedFaultOf(api: KubeObject): BackendFault | undefined {
	const { reason = '', message = '' } = conditionOf(api, 'Available') ?? {};
	const reference = serviceOf(fieldOf(api, 'spec'));
	if (!reference || !/^(?:MissingEndpoints|EndpointsNotFound|ServiceNotFound)$/.test(reason)) {
		return undefined;
	}
	const name = shortName({ kind: 'Service', ...reference });
	const calls = [kubectl(`--namespace=${reference.namespace}`, 'get', 'services,pods')];
	return {
		reason:
			reason === 'ServiceNotFound'
				? t('its Service {0} does not exist', name)
				: t('its Service {0} has no ready endpoints', name),
		evidence: message === '' ? [] : [wholeMessage(message)],
		steps: [manual(t('Check that its application is installed, and that its pods are ready.'), { calls })],
		broken: [],
	};
}

function stuckIn(keys: readonly string[]): string | undefined {
	const named = (kind: string): string[] =>
		keys.filter(key => key.startsWith(`${kind}/`)).map(key => key.slice(kind.length + 1));
	const [namespaces, autoscalers] = [named('Namespace'), named('HorizontalPodAutoscaler')];
	const parts: string[] = [];
	if (namespaces.length > 0) {
		parts.push(
			namespaces.length === 1
				? t('Namespace {0} cannot be deleted', namesOf(namespaces))
				: t('{0} namespaces cannot be deleted', namespaces.length),
		);
	}
	if (autoscalers.length > 0) {
		parts.push(
			autoscalers.length === 1
				? t('HorizontalPodAutoscaler {0} cannot scale', namesOf(autoscalers))
				: t('{0} HorizontalPodAutoscalers cannot scale', autoscalers.length),
		);
	}
	return parts.length > 0 ? allNamesOf(parts) : undefined;
}

function unregister(all: readonly KubeObject[]): Step {
	return manual(t('Only if the application was removed on purpose: remove its APIService, too.'), {
		warning: t('The API is then gone until you install the application again.'),
		calls: [kubectl('delete', ...all.map(({ metadata }) => `apiservice/${metadata.name}`))],
	});
}
