import * as v from 'valibot';
import { text, texts, type Infer } from '../../base/schema.ts';
import { apiRouteShape } from '../changes/object-step.ts';

/** Approves the request of one kubelet for a serving certificate, and waits until the API server reaches that kubelet. */
export type ServingAction = Infer<typeof servingActionShape>;
export const servingActionShape = v.object({
	kind: v.literal('serving-certificate'),
	route: apiRouteShape,
	/** The name of the Node. */
	node: text,
	/** The names and addresses that the plan has shown. A request may have no other. */
	names: texts,
	/** The node's requests from before the plan, for which no kubelet waits any more. */
	earlier: texts,
});
