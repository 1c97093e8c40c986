import * as v from 'valibot';
import { number, text, type Infer } from '../../base/schema.ts';

const object = v.object({ apiVersion: text, kind: text, name: text, namespace: v.exactOptional(text) });

/** A change to an object of Kubernetes. */
export type ObjectChange = Infer<typeof objectChangeShape>;
export const objectChangeShape = v.variant('kind', [
	v.object({ kind: v.literal('roll-back'), object, revision: number }),
]);
