import * as v from 'valibot';
import { text, type Infer } from '../../base/schema.ts';
import type { FactName } from '../facts.ts';
import { findingShape } from './finding-shape.ts';

/** Any name, because other versions have other facts. */
export const factNameShape = v.custom<FactName>(name => typeof name === 'string');

export type Verdict = Infer<typeof verdictShape>;
export const verdictShape = v.variant('kind', [
	v.object({ kind: v.literal('passed') }),
	v.object({ kind: v.literal('notApplicable'), reason: text }),
	v.object({
		kind: v.literal('unknown'),
		missing: v.array(factNameShape),
		reason: text,
		/** It needs deeper access than the user chose, so it says nothing against the run. */
		isBeyondAccess: v.exactOptional(v.literal(true)),
	}),
	/** `reason` is what could not be checked in addition. */
	v.object({ kind: v.literal('failed'), findings: v.array(findingShape), reason: v.exactOptional(text) }),
]);
