import * as v from 'valibot';
import { flag, moment, number, text, type Infer } from '../../base/schema.ts';
import { reference } from '../../model/shapes/kube-object-shape.ts';

const eventObject = v.object({ ...reference.entries, uid: v.exactOptional(text) });

/** An event of either API; times in milliseconds since 1970. */
export type KubeEvent = Infer<typeof event>;
const event = v.object({
	uid: text,
	object: eventObject,
	related: v.exactOptional(eventObject),
	reason: text,
	type: text,
	message: text,
	/** The reporting component and its node. */
	source: text,
	node: v.exactOptional(text),
	first: moment,
	last: moment,
	/** Number of occurrences, which the API combines in one object. */
	count: number,
	/** Whether the emitter dropped events, so that `count` is a lower bound. */
	isLossy: flag,
});

/** A stored event that the API server may have deleted; one line of JSON. */
export type KeptEvent = Infer<typeof keptEventShape>;
export const keptEventShape = v.object({
	...event.entries,
	/** The last count from the API server; if it restarts at a lower number, the sum continues. */
	reported: number,
});
