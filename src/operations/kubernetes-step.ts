import * as v from 'valibot';
import { flag, number, text, type Infer } from '../base/schema.ts';
import { adjustmentsShape, releaseShape } from '../backup/restore-shape.ts';
import { t } from '../base/localize.ts';
import type { JsonObject } from '../base/yaml-text.ts';

export interface AppliedObject extends JsonObject {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** The API server validates the other fields. */
const applied: v.GenericSchema<AppliedObject> = v.object({
	apiVersion: text,
	kind: text,
	metadata: v.object({ name: text, namespace: v.exactOptional(text) }),
});

const kind = v.literal('kubernetes');
const named = { apiVersion: text, kind: text, name: text };
const reference = v.object({ ...named, namespace: v.exactOptional(text) });
const option = v.exactOptional(flag);

/** Creates or updates an object like `kubectl apply --server-side`. */
export type ApplyAction = Infer<typeof apply>;
const apply = v.object({ kind, object: applied });

/** Absolute paths. */
export type BackupFiles = Infer<typeof backupFiles>;
const backupFiles = v.object({ path: text, encryptionProviderConfig: v.exactOptional(text) });

/** Creates an object of a backup unless it exists. Any object can contain secrets, so the action only says where it is. */
export type RestoreAction = Infer<typeof restore>;
const restore = v.object({
	kind,
	restore: reference,
	from: v.object({ ...backupFiles.entries, key: text, revision: number, uid: text }),
	adjustments: adjustmentsShape,
	/** For the ServiceAccount "default": if it exists without settings, it gets those of the backup. */
	fillsBlank: option,
});

export type ReleaseAction = Infer<typeof release>;
const release = v.object({ kind, release: releaseShape });

export type Owner = Infer<typeof owner>;
const owner = v.object({ ...named, controller: option, blockOwnerDeletion: option });

/** Gives an object without owners its owners again, with the UIDs that they have now. */
export type AdoptAction = Infer<typeof adopt>;
const adopt = v.object({ kind, adopt: reference, owners: v.array(owner) });

export type KubernetesAction = Infer<typeof kubernetesActionShape>;
export const kubernetesActionShape = v.variant('kind', [apply, restore, release, adopt]);

/** Holds if the API server accepts the object in a dry run, or serves the kind. */
export type KubernetesCondition = Infer<typeof kubernetesConditionShape>;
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
