import * as v from 'valibot';
import type { Adjustments } from '../backup/applicable.ts';
import type { Release } from '../backup/claim-volume.ts';
import type { ObjectReference } from '../model/kubernetes.ts';
import { t } from '../base/localize.ts';
import { flag, number, objectOf, text } from '../base/schema.ts';
import type { JsonObject } from '../base/yaml-text.ts';

export type KubernetesAction = ApplyAction | RestoreAction | ReleaseAction | AdoptAction;

/** Creates or updates an object like `kubectl apply --server-side`. */
export interface ApplyAction {
	readonly kind: 'kubernetes';
	readonly object: AppliedObject;
}

/** Creates an object of a backup unless it exists. Any object can contain secrets, so the action only says where it is. */
export interface RestoreAction {
	readonly kind: 'kubernetes';
	readonly restore: ObjectReference;
	readonly from: BackupFiles & { readonly key: string; readonly revision: number; readonly uid: string };
	readonly adjustments: Adjustments;
	/** For the ServiceAccount "default": if it exists without settings, it gets those of the backup. */
	readonly fillsBlank?: boolean;
}

/** Absolute paths. */
export interface BackupFiles {
	readonly path: string;
	readonly encryptionProviderConfig?: string;
}

export interface ReleaseAction {
	readonly kind: 'kubernetes';
	readonly release: Release;
}

/** Gives an object without owners its owners again, with the UIDs that they have now. */
export interface AdoptAction {
	readonly kind: 'kubernetes';
	readonly adopt: ObjectReference;
	readonly owners: readonly Owner[];
}

export interface Owner {
	readonly apiVersion: string;
	readonly kind: string;
	readonly name: string;
	readonly controller?: boolean;
	readonly blockOwnerDeletion?: boolean;
}

export interface AppliedObject extends JsonObject {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Holds if the API server accepts the object in a dry run, or serves the kind. */
export type KubernetesCondition =
	ApplyAction | { readonly kind: 'kubernetes'; readonly serves: Pick<ObjectReference, 'apiVersion' | 'kind'> };

/** The API server validates the other fields. */
const applied: v.GenericSchema<AppliedObject> = objectOf<Pick<AppliedObject, 'apiVersion' | 'kind' | 'metadata'>>()({
	apiVersion: text,
	kind: text,
	metadata: v.object({ name: text, namespace: v.exactOptional(text) }),
});

const kind = v.literal('kubernetes');
const named = { apiVersion: text, kind: text, name: text };
const reference = v.object({ ...named, namespace: v.exactOptional(text) });
const option = v.exactOptional(flag);
const apply = v.object({ kind, object: applied });

export const kubernetesActionShape = v.variant('kind', [
	apply,
	v.object({
		kind,
		restore: reference,
		from: v.object({
			path: text,
			encryptionProviderConfig: v.exactOptional(text),
			key: text,
			revision: number,
			uid: text,
		}),
		adjustments: v.object({
			apiVersion: v.exactOptional(text),
			keepsStatus: option,
			newVolume: option,
			newNodePorts: option,
			newClusterIps: option,
		}),
		fillsBlank: option,
	}),
	v.object({ kind, release: v.object({ volume: text, claimUid: text, retain: flag, isFailed: option }) }),
	v.object({
		kind,
		adopt: reference,
		owners: v.array(v.object({ ...named, controller: option, blockOwnerDeletion: option })),
	}),
]);

export const kubernetesConditionShape = v.variant('kind', [
	apply,
	v.object({ kind, serves: v.object({ apiVersion: text, kind: text }) }),
]);

export function kubernetesConditionInWords(condition: KubernetesCondition): string {
	if ('serves' in condition) {
		return t('the API server serves {0} in {1}', condition.serves.kind, condition.serves.apiVersion);
	}
	return t('the API server accepts {0} {1} in a dry run', condition.object.kind, condition.object.metadata.name);
}
