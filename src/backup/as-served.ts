import { jsonEntriesOf, itemsOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { definitionOf } from './definition.ts';

/** A built-in object with the fields that an API server adds when it reads it from etcd. */
export function asServed(stored: KubeObject): KubeObject {
	const fieldsOf = (name: string) => Object.fromEntries(jsonEntriesOf(stored, name));
	switch (stored.kind) {
		case 'CustomResourceDefinition':
			return definitionOf(stored);
		case 'PersistentVolume':
		case 'PersistentVolumeClaim':
			return { ...stored, status: { ...fieldsOf('status'), phase: textOf(stored, 'status', 'phase') ?? 'Pending' } };
		case 'StatefulSet': {
			const volumeClaimTemplates = itemsOf(stored, 'spec', 'volumeClaimTemplates').map(claim => ({
				apiVersion: 'v1',
				kind: 'PersistentVolumeClaim',
				...Object.fromEntries(jsonEntriesOf(claim)),
			}));
			return volumeClaimTemplates.length > 0
				? { ...stored, spec: { ...fieldsOf('spec'), volumeClaimTemplates } }
				: stored;
		}
		default:
			return stored;
	}
}
