import * as v from 'valibot';
import { text, type Infer } from '../../base/schema.ts';
import { isObject } from '../../base/shapes.ts';

/** The endpoint that was queried. */
export type From = Infer<typeof from>;
const from = v.object({
	endpoint: text,
	/** Missing while the member at this endpoint is not known. */
	memberId: v.exactOptional(text),
	memberName: v.exactOptional(text),
});

/** How far a request got. `etcd`: it arrived, and the member returned an error. */
export type Stage = Infer<typeof stage>;
export const stage = v.picklist(['dns', 'tcp', 'tls', 'protocol', 'authentication', 'permission', 'deadline', 'etcd']);

/** Why there was no answer: checks use the stage, users read the message. */
export type RequestFailure = Infer<typeof silence>;
const silence = v.object({
	stage,
	message: text,
	/**
	 * More detail than the stage: not supported by this version or role; too much data to hash without asking; the member
	 * has not reached the requested revision; the imported files do not show whether it was queried; the port responded
	 * to a handshake in plain text; it closed a connection in plain text without a response.
	 */
	cause: v.exactOptional(v.picklist(['unsupported', 'too-large', 'lagging', 'omitted', 'no-tls', 'may-need-tls'])),
});

/** The response of one endpoint when all were queried. No response is a fact, not an error. */
export type Reply<T> = From & ({ readonly answer: T } | { readonly silence: RequestFailure });

/** Exactly one of `answer` and `silence`: checks distinguish them by which one is present. */
export function replies<S extends v.GenericSchema>(answer: S): v.GenericSchema<readonly Reply<Infer<S>>[]> {
	const answered = v.object({ answer, silence: v.exactOptional(v.never()) });
	const silent = v.object({ silence });
	const outcome = v.lazy(reply => (isObject(reply) && 'answer' in reply ? answered : silent));
	// The compiler cannot infer the fields of an object with a type parameter.
	return v.array(v.intersect([from, outcome])) as v.GenericSchema as v.GenericSchema<readonly Reply<Infer<S>>[]>;
}
