import * as v from 'valibot';
import { text, texts, type Infer } from '../../base/schema.ts';

/** A required permission at an API server, in terms of roles. */
export type Permission = Infer<typeof permissionShape>;
export const permissionShape = v.union([
	v.object({
		verbs: texts,
		group: text,
		/** Including the subresource, such as `pods/exec`. */
		resource: text,
		/** Missing for all namespaces and for cluster-scoped resources. */
		namespace: v.exactOptional(text),
		/** Names of the objects; missing for all objects. */
		names: v.exactOptional(texts),
	}),
	v.object({ verbs: texts, page: text }),
]);
