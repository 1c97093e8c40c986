import { t } from '../../base/localize.ts';
import { isCustomGroup } from '../../kubernetes/analysis/managers/custom-resources.ts';
import { groupOf } from '../../model/anchor.ts';
import {
	conditionOf,
	conditionsOf,
	objectLabel,
	referenceOf,
	textOf,
	type KubeObject,
} from '../../model/kubernetes.ts';
import type { Saved } from '../saved.ts';
import { briefOf, joinObjects } from './join-objects.ts';
import { isChecked } from './kinds.ts';
import { isSoundState, soundStatusOf } from './sound-states.ts';

/** Names the objects that report a fault, although no check reads their kind. */
export function describeUnjudged({ objects }: Pick<Saved, 'objects'>): string[] {
	return joinObjects(objects.filter(each => !isChecked(briefOf(each))))
		.filter(each => reportsFault(briefOf(each)) && !isJudgedByReady(briefOf(each)))
		.map(each =>
			t(
				'{0}:{1}: {2} reports a fault, but Quorum has no check for its kind.',
				each.origin.file,
				each.origin.line,
				objectLabel(referenceOf(briefOf(each))),
			),
		);
}

function isJudgedByReady(object: KubeObject): boolean {
	return isCustomGroup(groupOf(object.apiVersion)) && conditionOf(object, 'Ready')?.status === 'False';
}

/** By the conventions of the Kubernetes API, and of Argo CD. */
function reportsFault(object: KubeObject): boolean {
	const states = [['phase'], ['state'], ['health', 'status']].flatMap(path => textOf(object, 'status', ...path) || []);
	const hasFaultyCondition = conditionsOf(object).some(({ type, status }) => {
		const sound = soundStatusOf(type);
		return sound !== undefined && status === (sound ? 'False' : 'True');
	});
	return hasFaultyCondition || !states.every(isSoundState);
}
