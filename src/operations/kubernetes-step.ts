import * as v from 'valibot';
import { t } from '../base/localize.ts';
import { objectOf, text } from '../base/schema.ts';
import type { JsonObject } from '../base/yaml-text.ts';

/** Creates or updates an object like `kubectl apply --server-side`. */
export interface KubernetesAction {
	readonly kind: 'kubernetes';
	readonly object: AppliedObject;
}

export interface AppliedObject extends JsonObject {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Holds if the API server accepts the object in a dry run. */
export interface KubernetesCondition {
	readonly kind: 'kubernetes';
	readonly object: AppliedObject;
}

/** The API server validates the other fields. */
const applied: v.GenericSchema<AppliedObject> = objectOf<Pick<AppliedObject, 'apiVersion' | 'kind' | 'metadata'>>()({
	apiVersion: text,
	kind: text,
	metadata: v.object({ name: text, namespace: v.exactOptional(text) }),
});

export const kubernetesActionShape = v.object({ kind: v.literal('kubernetes'), object: applied });
export const kubernetesConditionShape = kubernetesActionShape;

export function kubernetesConditionInWords(condition: KubernetesCondition): string {
	return t('the API server accepts {0} {1} in a dry run', condition.object.kind, condition.object.metadata.name);
}
