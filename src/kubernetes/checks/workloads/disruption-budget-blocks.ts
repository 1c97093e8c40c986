import { check } from '../../../engine/check.ts';
import { blocksEviction } from '../../analysis/workloads/drain-blockers.ts';
import { findOperatorBudget, type OperatorBudget } from '../../analysis/managers/operator-budgets.ts';
import { nodeNameOf } from '../../analysis/pods.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { podsSelected } from '../../analysis/selectors.ts';
import { isOlder } from '../../analysis/time.ts';
import type { Problem } from '../../../model/finding.ts';
import { fieldOf, itemsOf, numberOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

type Blocked = Problem<{ readonly isLeftToOperator: boolean }>;
type Described = Pick<Blocked, 'message' | 'severity' | 'remedy' | 'data'>;

/** Quorum default: time for an operator to move the work of a pod away from a cordoned node. */
const switchoverMs = 300_000;

/** A drain waits for such a pod indefinitely, and so does an upgrade. */
export default check({
	id: 'kubernetes/disruption-budget-blocks',
	title: 'PodDisruptionBudget blocks all evictions',
	remedy: 'Run at least one pod more than minAvailable, or set unhealthyPodEvictionPolicy to AlwaysAllow.',
	severity: 'warning',
	symptomOf: ['dependent'],
	needs: ['podDisruptionBudgets', 'pods', 'nodes', 'now'],
	acceptsPartial: true,
	*run({ podDisruptionBudgets, pods, nodes, now }): Generator<Blocked> {
		const cordoned = nodes.objects.filter(node => fieldOf(node, 'spec', 'unschedulable') === true);
		for (const budget of podDisruptionBudgets.objects.filter(blocksEviction)) {
			const held = podsSelected(pods.objects, budget.metadata.namespace, fieldOf(budget, 'spec', 'selector'));
			const drained = cordoned.filter(node => held.some(pod => nodeNameOf(pod) === node.metadata.name));
			const count = (field: string): number => numberOf(budget, 'status', field) ?? 0;
			const [healthy, wanted, expected] = [count('currentHealthy'), count('desiredHealthy'), count('expectedPods')];
			const field = fieldOf(budget, 'spec', 'maxUnavailable') === undefined ? 'minAvailable' : 'maxUnavailable';
			const message =
				wanted >= expected
					? t('{0} requires all of its {1} pods, so none of them can ever be evicted.', called(budget), expected)
					: t(
							'{0} has {1} healthy {1|pod|pods} and requires {2}, so none can be evicted now.',
							called(budget),
							healthy,
							wanted,
						);
			const ofOperator = wanted >= expected && healthy >= expected ? findOperatorBudget(budget, pods) : undefined;
			const described: Described = ofOperator
				? describeOfOperator(budget, ofOperator, drained, now)
				: { message, severity: drained.length > 0 ? 'error' : 'warning' };
			const { subject } = problemWith(budget, message);
			yield { subject, anchor: fieldAnchor(budget, 'spec', field), ...described };
		}
	},
});

function describeOfOperator(
	budget: KubeObject,
	{ owner, isSingle }: OperatorBudget,
	drained: readonly KubeObject[],
	now: number,
): Described {
	const [name, resource] = [called(budget), `${owner.kind} ${owner.name}`];
	if (isSingle) {
		return {
			message: t('{0} protects the only ready instance of {1}, so its node cannot be drained.', name, resource),
			severity: drained.length > 0 ? 'error' : 'warning',
			remedy: t('Add an instance to {0}, or turn off its PodDisruptionBudget there and plan a downtime.', resource),
		};
	}
	const blocked = drained.find(node => isOlder(now, findCordonTime(node), switchoverMs));
	if (blocked) {
		return {
			message: t('{0} still blocks the drain of {1}: the operator has not moved its pod.', name, called(blocked)),
			severity: 'error',
			remedy: t('Read the status of {0} and the log of its operator.', resource),
		};
	}
	return {
		message: t('{0} allows no evictions, so a drain waits for the operator of {1}.', name, resource),
		severity: 'info',
		remedy: t(
			'Before a drain, check in the documentation of the operator that it moves the pod when its node is cordoned, as CloudNativePG does.',
		),
		data: { isLeftToOperator: true },
	};
}

function findCordonTime(node: KubeObject): string | undefined {
	const taints = itemsOf(node, 'spec', 'taints');
	return textOf(
		taints.find(taint => textOf(taint, 'key') === 'node.kubernetes.io/unschedulable'),
		'timeAdded',
	);
}
