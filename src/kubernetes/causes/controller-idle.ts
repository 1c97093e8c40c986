import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { kubectl, manual } from '../../model/action.ts';
import type { Finding } from '../../model/finding.ts';
import { dependencyFacts, dependentChecks, dependentsOf, workloadsInWords } from '../analysis/dependents.ts';
import { namedOf } from '../analysis/lookup.ts';
import { flagAnchor } from '../analysis/problem.ts';
import { deploymentsWithoutPods, isUnobserved } from '../analysis/workloads/silent-workloads.ts';
import { retryCreation } from '../steps/object-steps.ts';
import { covers } from '../../model/kubernetes.ts';

/** The controller manager runs, but Deployments get no pods. */
export default cause({
	id: 'kubernetes/controller-idle',
	title: 'Controller does not do its work',
	needs: ['now'],
	uses: [...dependencyFacts, 'clusterRoleBindings'],
	acceptsPartial: true,
	explains: [...dependentChecks, 'host/error-recurs', 'kubernetes/api-access-fails'],
	isFallback: true,
	*find(facts, findings) {
		const idle = deploymentsWithoutPods(facts, facts.now);
		if (idle.length === 0) {
			return;
		}
		const { findings: explains, links } = dependentsOf(facts, findings, idle);
		const kind = idle.some(isUnobserved) ? 'Deployment' : 'ReplicaSet';
		const controller = kind.toLowerCase();
		const account = `${controller}-controller`;
		const role = `system:controller:${account}`;
		const bindings = facts.clusterRoleBindings?.objects.map(({ metadata }) => metadata.name) ?? [];
		const isUnbound =
			covers(facts.clusterRoleBindings) &&
			bindings.some(name => name.startsWith('system:controller:')) &&
			!bindings.includes(role);
		const bind = manual(t('Create the binding again. An API server also does that when it starts.'), {
			calls: [
				kubectl(
					'create',
					'clusterrolebinding',
					role,
					`--clusterrole=${role}`,
					`--serviceaccount=kube-system:${account}`,
				),
			],
		});
		const inspect = manual(
			t(
				'Search the log of kube-controller-manager for "{0}", and check its flag --controllers. On a managed cluster, contact the provider.',
				controller,
			),
		);
		const anchor = flagAnchor('kube-controller-manager', 'controllers');
		const sign = explains.find(({ check }) => check === 'kubernetes/pods-not-created');
		yield {
			effect: t('Pods of {0} are missing', workloadsInWords(idle.map(namedOf))),
			because: isUnbound
				? t('the {0} controller has lost its permissions: the ClusterRoleBinding {1} does not exist', kind, role)
				: t('the {0} controller of kube-controller-manager does not create them', kind),
			evidence: sign ? [sign.message, ...links] : links,
			action: isUnbound ? [bind, ...retryCreation(idle.map(namedOf), facts.now)] : [inspect],
			impact: 'workloads',
			layer: 'controllers',
			isFallback: !isUnbound,
			isProved: isUnbound,
			...(!isUnbound && { anchor }),
			explains: [...explains, ...(isUnbound ? findings.filter(isOfManager) : [])],
		};
	},
});

function isOfManager({ data }: Finding): boolean {
	return data?.['component'] === 'kube-controller-manager';
}
