import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Call } from '../../model/action.ts';
import { fieldOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { keyOf } from '../../kubernetes/analysis/lookup.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { failedConversionOf } from '../../kubernetes/analysis/etcd/unreadable-objects.ts';
import { serviceOf } from '../../kubernetes/analysis/webhooks.ts';
import { callFaultOf, serviceFaultOf } from '../../kubernetes/analysis/backend-fault.ts';
import { onObject } from '../../kubernetes/steps/object-steps.ts';

/**
 * The Service, the pods or the certificate of a conversion webhook do not work. No step turns the conversion off, because
 * objects would then be stored with the fields of another version.
 */
export default cause({
	id: 'kubernetes/conversion-webhook-down',
	title: 'Conversion webhook is not working',
	needs: ['customResourceDefinitions', 'services', 'endpointSlices', 'now'],
	uses: [...dependencyFacts, 'podLogs', 'storageReads'],
	acceptsPartial: true,
	explains: dependentChecks,
	*find(facts, findings) {
		const converted = facts.customResourceDefinitions.objects.filter(configOf);
		const servers = Map.groupBy(converted, each => JSON.stringify(serviceOf(configOf(each)) ?? each.metadata.name));
		for (const all of servers.values()) {
			const [first] = all;
			const [error] = all.flatMap(({ metadata }) => failedConversionOf(facts.storageReads ?? [], metadata.name) ?? []);
			const fault =
				(first && serviceFaultOf(facts, configOf(first))) ??
				(error === undefined ? undefined : callFaultOf(error, all.map(setBundle)));
			if (!first || !fault || fault.isStarting) {
				continue;
			}
			const { findings: explains, links, keys } = dependentsOf(facts, findings, [...all, ...fault.broken]);
			const stuck = (facts.namespaces?.objects ?? [])
				.filter(each => keys.has(keyOf(each)))
				.map(({ metadata }) => metadata.name);
			const waiting = stuck.length > 0 ? [t('Namespaces that cannot be deleted until then: {0}.', namesOf(stuck))] : [];
			yield {
				effect: t('Requests for {0} in another version fail', namesOf(all.map(({ metadata }) => metadata.name))),
				because: t('the conversion webhook fails: {0}', fault.reason),
				evidence: [...fault.evidence, ...links.slice(0, 1), ...waiting],
				action: fault.steps,
				impact: 'workloads',
				layer: 'admission',
				anchor: fault.anchor ?? fieldAnchor(first, 'spec', 'conversion'),
				explains,
			};
		}
	},
});

function setBundle(definition: KubeObject): Call {
	const before = '--patch=[{"op":"add","path":"/spec/conversion/webhook/clientConfig/caBundle","value":"';
	return onObject('patch', definition, '--type=json', { before, variable: 'CA_BUNDLE', after: '"}]' });
}

function configOf(definition: KubeObject): Json | undefined {
	return fieldOf(definition, 'spec', 'conversion', 'webhook', 'clientConfig');
}
