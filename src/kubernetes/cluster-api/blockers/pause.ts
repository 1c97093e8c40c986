import { t } from '../../../base/localize.ts';
import { manual, type Call } from '../../../model/action.ts';
import { fieldOf, numberOf, type KubeObject } from '../../../model/kubernetes.ts';
import { fieldAnchor } from '../../analysis/problem.ts';
import { clusterApiCondition, isPaused, nodeNameOfMachine } from '../objects.ts';
import { isInitializing } from '../progress.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { onObject, setField } from './steps.ts';

const annotation = 'cluster.x-k8s.io/paused';

/** A pause of `object` that holds back a change of `affected`. Without one, it is ordinary maintenance. */
export function pauseOf(cluster: KubeObject, object: KubeObject, affected: readonly KubeObject[]): Blocker | undefined {
	const held = isPaused(object) ? [...new Set(affected.flatMap(each => pendingOf(each) ?? []))] : [];
	if (held.length === 0) {
		return undefined;
	}
	const isInSpec = fieldOf(object, 'spec', 'paused') === true;
	const calls: Call[] = isInSpec ? [setField(object, ['spec', 'paused'], 'false')] : [];
	if (annotation in (object.metadata.annotations ?? {})) {
		calls.push(onObject('annotate', object, `${annotation}-`));
	}
	const paused = clusterApiCondition(object, 'Paused');
	return {
		kind: 'pause',
		object,
		effect: t('{0} does not apply changes', inWords(cluster)),
		because: object === cluster ? t('it is paused') : t('{0} is paused', shortName(object)),
		evidence: held.slice(0, 5),
		action: [
			manual(t('Find out who paused it. If no maintenance, restore or `clusterctl move` is under way, resume it.'), {
				calls,
				warning: t('The controllers then apply all pending changes, and replace unhealthy Machines.'),
			}),
		],
		anchor: isInSpec
			? fieldAnchor(object, 'spec', 'paused')
			: fieldAnchor(object, 'metadata', 'annotations', annotation),
		covers: affected,
		isOutage: false,
		since: paused?.status === 'True' ? paused.lastTransitionTime : undefined,
	};
}

function pendingOf(object: KubeObject): string | undefined {
	const name = shortName(object);
	const [wanted, current = 0] = [numberOf(object, 'spec', 'replicas'), numberOf(object, 'status', 'replicas')];
	if (object.metadata.deletionTimestamp !== undefined) {
		return t('{0} waits to be deleted.', name);
	}
	if (wanted !== undefined && wanted !== current) {
		return t('{0} has {1} {1|Machine|Machines} instead of {2}.', name, current, wanted);
	}
	if (object.kind === 'Machine' ? nodeNameOfMachine(object) === undefined : isInitializing(object)) {
		return t('{0} is not provisioned yet.', name);
	}
	// To set spec.paused is itself a change.
	const seen = numberOf(object, 'status', 'observedGeneration') ?? Infinity;
	const unseen = (object.metadata.generation ?? 0) - seen - Number(fieldOf(object, 'spec', 'paused') === true);
	const isRolling = object.kind !== 'Cluster' && clusterApiCondition(object, 'RollingOut')?.status === 'True';
	return unseen > 0 || isRolling ? t('A change of {0} is not applied.', name) : undefined;
}
