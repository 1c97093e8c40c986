import { nodeNameOf, phaseOf } from '../../kubernetes/analysis/pods.ts';
import { groupOf } from '../../model/anchor.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { SavedListing } from '../saved.ts';
import { isNamespaced } from './kinds.ts';

export interface ListFacts {
	/** Of a list as the API server sends it, such as `PodList`. kubectl prints `List` instead. */
	readonly type: { readonly apiVersion: string; readonly kind: string } | undefined;
	readonly namespace: string | undefined;
	/** Whether it was read without a selector or names; undefined if that is not known. */
	readonly isComplete: boolean | undefined;
}

/** What a list that is not cut proves to be all there was. */
export function findListings(objects: readonly KubeObject[], list: ListFacts): SavedListing[] {
	if (!(list.isComplete ?? (list.type !== undefined || looksUnfiltered(objects)))) {
		return [];
	}
	// Calico has a kind NetworkPolicy, and Knative a kind Service.
	const all = [...(list.type ? [list.type] : []), ...objects];
	const types = new Map(
		all.map(each => [`${each.kind === 'Event' ? '' : groupOf(each.apiVersion)}/${each.kind}`, each]),
	);
	const namespaces = [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))];
	return [...types.values()].flatMap(({ kind, apiVersion }): SavedListing[] => {
		const group = kind === 'Event' ? '' : groupOf(apiVersion);
		const isGlobal = isNamespaced(group, kind) === false || namespaces.length > 1;
		const namespace = isGlobal ? undefined : (namespaces[0] ?? list.namespace);
		const isKnown = isGlobal || namespace !== undefined || objects.some(each => each.kind === kind);
		return isKnown ? [{ group, kind, namespace }] : [];
	});
}

/** A selector leaves its trace: all objects have the same label, or all pods the same node or no normal phase. */
function looksUnfiltered(objects: readonly KubeObject[]): boolean {
	const [first, second] = objects;
	if (!first || objects.every(({ kind }) => kind === 'Node')) {
		// All nodes have labels in common, and hardly anyone saves only some.
		return true;
	}
	const hasSharedLabel = Object.entries(first.metadata.labels ?? {}).some(([key, value]) =>
		objects.every(({ metadata }) => metadata.labels?.[key] === value),
	);
	const isSelectionOfPods =
		objects.every(({ kind }) => kind === 'Pod') &&
		(objects.every(pod => nodeNameOf(pod) === nodeNameOf(first)) || objects.every(pod => phaseOf(pod) !== 'Running'));
	return second !== undefined && !hasSharedLabel && !isSelectionOfPods;
}
