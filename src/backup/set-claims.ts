import { itemsOf, numberOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { groupKindOf } from './recreated.ts';
import type { RegistryKey } from './registry-key.ts';

/** Whether a StatefulSet creates this claim for one of its replicas if it is missing. False for any other object. */
export function createsClaim(set: KubeObject, { builtIn, namespace, name }: RegistryKey): boolean {
	if (builtIn?.kind !== 'PersistentVolumeClaim' || namespace !== set.metadata.namespace || !isStatefulSet(set)) {
		return false;
	}
	const [, prefix, ordinal] = /^(.*)-(\d+)$/.exec(name) ?? [];
	const index = Number(ordinal) - (numberOf(set, 'spec', 'ordinals', 'start') ?? 0);
	return (
		index >= 0 &&
		index < (numberOf(set, 'spec', 'replicas') ?? 1) &&
		itemsOf(set, 'spec', 'volumeClaimTemplates').some(
			template => `${textOf(template, 'metadata', 'name')}-${set.metadata.name}` === prefix,
		)
	);
}

export function isStatefulSet(object: KubeObject): boolean {
	return groupKindOf(object) === 'StatefulSet.apps';
}
