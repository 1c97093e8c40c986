import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../etcd/analysis/names.ts';
import { fieldOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../analysis/dependents.ts';
import { keyOf } from '../analysis/lookup.ts';
import { fieldAnchor } from '../analysis/problem.ts';
import { serviceOf } from '../analysis/webhooks.ts';
import { serviceFaultOf } from './backend-fault.ts';

/** No step turns the conversion off: objects would then be stored with the fields of another version. */
export default cause({
	id: 'kubernetes/conversion-webhook-down',
	title: 'Conversion webhook does not work',
	needs: ['customResourceDefinitions', 'services', 'endpointSlices', 'now'],
	uses: [...dependencyFacts, 'podLogs'],
	explains: dependentChecks,
	*find(facts, findings) {
		const converted = facts.customResourceDefinitions.objects.filter(each => serviceOf(configOf(each)));
		for (const all of Map.groupBy(converted, each => JSON.stringify(serviceOf(configOf(each)))).values()) {
			const [first] = all;
			const fault = first && serviceFaultOf(facts, configOf(first));
			if (!fault || fault.isStarting) {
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

function configOf(definition: KubeObject): Json | undefined {
	return fieldOf(definition, 'spec', 'conversion', 'webhook', 'clientConfig');
}
