import { t } from '../../base/localize.ts';
import { conditionOf, objectLabel, referenceOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import type { Saved } from '../saved.ts';
import { briefOf, joinObjects } from './join-objects.ts';
import { findFactNames, groupOf } from './kinds.ts';

/** Names the objects that report a fault, although no check reads their kind. */
export function describeUnjudged({ objects }: Pick<Saved, 'objects'>): string[] {
	return joinObjects(objects.filter(each => !isJudged(briefOf(each))))
		.filter(each => reportsFault(briefOf(each)))
		.map(each =>
			t(
				'{0}:{1}: {2} reports a fault, but Quorum has no check for its kind.',
				each.origin.file,
				each.origin.line,
				objectLabel(referenceOf(briefOf(each))),
			),
		);
}

function isJudged({ apiVersion, kind }: KubeObject): boolean {
	return kind === 'Event' || findFactNames(groupOf(apiVersion), kind).length > 0;
}

/** By the conventions of the Kubernetes API. */
function reportsFault(object: KubeObject): boolean {
	const has = (types: readonly string[], status: string): boolean =>
		types.some(type => conditionOf(object, type)?.status === status);
	return (
		has(['Ready', 'Available', 'Healthy', 'Synced'], 'False') ||
		has(['Degraded', 'Failed', 'Stalled'], 'True') ||
		/^(?:Failed|Error)$/.test(textOf(object, 'status', 'phase') ?? '')
	);
}
