import { fieldOf, itemsOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { inNamespace, withLabel } from './selectors.ts';

export function endpointsOfService(slices: readonly KubeObject[], namespace: string | undefined, name: string): Json[] {
	const own = withLabel(inNamespace(slices, namespace), 'kubernetes.io/service-name', name);
	return own.flatMap(slice => itemsOf(slice, 'endpoints'));
}

/** A missing `ready` condition means ready. */
export function isEndpointReady(endpoint: Json): boolean {
	return fieldOf(endpoint, 'conditions', 'ready') !== false;
}
