import type { Collected } from '../../../engine/collect.ts';
import type { AccessLimits } from '../../../engine/limits.ts';
import type { FactName } from '../../../model/facts.ts';
import { kubernetesFacts } from '../../../model/kubernetes.ts';
import { routeFor, unreachableIn } from './etcd-route-facts.ts';

/** The facts of a route to etcd that was not chosen, or that this cluster does not have. Undefined without an API server. */
export function findAccessLimits({ facts, gaps }: Collected): AccessLimits | undefined {
	if (!facts.etcdAccess) {
		return undefined;
	}
	const { steps, distribution, evidence } = facts.etcdAccess;
	const closed = unreachableIn(distribution, evidence);
	const isOfEtcd = (name: FactName): boolean =>
		facts[name] === undefined && !kubernetesFacts.some(each => each === name);
	return {
		// If a provider manages etcd, checks of etcd do not apply.
		whyNotApplicable: (check, missing) =>
			distribution === 'managed' && (check.startsWith('etcd/') || (missing.length > 0 && missing.every(isOfEtcd)))
				? closed
				: undefined,
		isBeyondAccess(name) {
			const step = steps.find(({ route }) => route === routeFor(name));
			// If the user chose the route and it found no pods, the gap is a copy of the reason of its step.
			const isNotChosen =
				step?.outcome === 'notTried' || (step?.outcome === 'notApplicable' && gaps[name] !== step.reason);
			return isOfEtcd(name) && (closed !== undefined || isNotChosen);
		},
	};
}
