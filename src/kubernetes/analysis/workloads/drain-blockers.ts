import type { Facts } from '../../../model/facts.ts';
import { controllerOf } from '../owners.ts';
import { isMirror, nodeNameOf, phaseOf } from '../pods.ts';
import { podsSelected } from '../selectors.ts';
import { fieldOf, type KubeObject, numberOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

export interface DrainBlocker {
	readonly object: KubeObject;
	readonly message: string;
}

/** What blocks the eviction of pods from a node, or the detachment of its volumes. */
export function drainBlockersOf(
	nodeName: string,
	{ pods, podDisruptionBudgets, volumeAttachments }: Pick<Facts, 'pods' | 'podDisruptionBudgets' | 'volumeAttachments'>,
): DrainBlocker[] {
	const evicted = pods.objects.filter(pod => nodeNameOf(pod) === nodeName && isEvicted(pod));
	const budgets = podDisruptionBudgets.objects.filter(blocksEviction).flatMap(budget => {
		const held = podsSelected(evicted, budget.metadata.namespace, fieldOf(budget, 'spec', 'selector'));
		return held.length === 0
			? []
			: [
					{
						object: budget,
						message: t(
							'allows no disruptions and protects {0} on this node',
							held.map(({ metadata }) => metadata.name).join(', '),
						),
					},
				];
	});
	const terminating = evicted
		.filter(({ metadata }) => metadata.deletionTimestamp !== undefined)
		.map(object => ({ object, message: t('has been terminating since {0}', object.metadata.deletionTimestamp ?? '') }));
	const attached = volumeAttachments.objects
		.filter(attachment => textOf(attachment, 'spec', 'nodeName') === nodeName)
		.map(object => ({ object, message: textOf(object, 'status', 'detachError', 'message') ?? t('is still attached') }));
	return [...budgets, ...terminating, ...attached];
}

/** Pods that a drain evicts: not static pods, pods of a DaemonSet, or completed ones. */
function isEvicted(pod: KubeObject): boolean {
	const isOver = ['Succeeded', 'Failed'].includes(phaseOf(pod));
	return !isOver && !isMirror(pod) && controllerOf(pod)?.kind !== 'DaemonSet';
}

/** Whether the budget allows no disruption: the number of healthy pods is at or below its minimum. */
export function blocksEviction(budget: KubeObject): boolean {
	const [allowed, expected] = [
		numberOf(budget, 'status', 'disruptionsAllowed'),
		numberOf(budget, 'status', 'expectedPods'),
	];
	return allowed === 0 && (expected ?? 0) > 0;
}
