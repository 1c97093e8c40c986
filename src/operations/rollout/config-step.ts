import * as v from 'valibot';
import { flag, text, type Infer } from '../../base/schema.ts';
import type { ObjectPatch } from '../../model/changes/object-change.ts';
import { apiRouteShape } from '../changes/object-step.ts';

/** Where kubeadm keeps each document, in kube-system. */
export const kubeadmConfigMaps = {
	cluster: { name: 'kubeadm-config', key: 'ClusterConfiguration' },
	kubelet: { name: 'kubelet-config', key: 'kubelet' },
} as const;

/** Replaces a text in one of kubeadm's ConfigMaps, or brings the old one back. Both can have secrets, so it has neither. */
export type ConfigAction = Infer<typeof configActionShape>;
export const configActionShape = v.object({
	kind: v.literal('config'),
	route: apiRouteShape,
	name: text,
	key: text,
	uid: text,
	salt: text,
	/** Salted hashes of the two texts. */
	before: text,
	after: text,
	/** The new text, with placeholders for its secrets. */
	text,
	isUndo: v.exactOptional(flag),
});

export function referenceOfConfig(name: string): ObjectPatch['object'] {
	return { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'kube-system', name };
}

export function patchOfConfig(
	{ name, key, uid }: Pick<ConfigAction, 'name' | 'key' | 'uid'>,
	from: string,
	to: string,
): ObjectPatch {
	const object = referenceOfConfig(name);
	return { kind: 'patch-object', object, uid, edits: [{ path: ['data', key], from, to }], expects: [] };
}
