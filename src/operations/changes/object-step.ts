import * as v from 'valibot';
import { t } from '../../base/localize.ts';
import { flag, text, type Infer } from '../../base/schema.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import { objectChangeShape } from '../../model/changes/object-change.ts';

/** How a step reaches the API server. It is stored, so that Undo works without the connection that made the plan. */
export type ApiRoute = Infer<typeof apiRouteShape>;
export const apiRouteShape = v.object({
	/** The UID of kube-system. */
	clusterId: text,
	/** The kubeconfig: on `node`, or else on this machine. */
	file: v.exactOptional(text),
	context: v.exactOptional(text),
	/** A host of the plan, and the URL in its kubeconfig. */
	node: v.exactOptional(v.object({ host: text, server: text })),
});

const step = { kind: v.literal('object'), route: apiRouteShape, change: objectChangeShape };

/** Makes a change, or takes it back. */
export type ObjectAction = Infer<typeof objectActionShape>;
export const objectActionShape = v.object({ ...step, isUndo: v.exactOptional(flag) });

/** `accepted`: the object is as the change expects it, and a dry run passes. `working`: its pods or endpoints are ready. */
export type ObjectCondition = Infer<typeof objectConditionShape>;
export const objectConditionShape = v.object({ ...step, question: v.picklist(['accepted', 'working']) });

export function objectConditionInWords({ question, change: { object } }: ObjectCondition): string {
	const name = kindAndName(object);
	if (question === 'accepted') {
		return t('{0} is as it was when the plan was made, and the change passes a dry run', name);
	}
	return object.kind === 'Service' ? t('{0} has ready endpoints', name) : t('{0} is rolled out', name);
}
