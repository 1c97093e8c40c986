import { isObject } from '../../base/shapes.ts';
import { keyOf } from '../../kubernetes/analysis/lookup.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { conditionOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { groupOf } from '../objects/kinds.ts';
import { compareDetail, type SavedListing } from '../saved.ts';
import type { Draft } from './draft.ts';
import type { PlacedAnswer } from './place-answers.ts';

/** Each object once, in its last state. An object that a later listing lacks was deleted. */
export function latestObjects(answers: readonly PlacedAnswer[]): Draft[] {
	const byKind = new Map<string, Map<string, Draft>>();
	const ofKind = (group: string, kind: string): Map<string, Draft> => {
		const own = byKind.get(`${group}/${kind}`) ?? new Map<string, Draft>();
		byKind.set(`${group}/${kind}`, own);
		return own;
	};
	for (const { drafts, listings } of answers) {
		for (const listing of listings.filter(({ kind }) => kind !== 'Event')) {
			dropDeleted(ofKind(listing.group, listing.kind), listing, drafts);
		}
		for (const draft of drafts) {
			const own = ofKind(groupOf(draft.object.apiVersion), draft.object.kind);
			const key = identify(draft);
			const earlier = own.get(key);
			own.set(key, earlier ? merge(earlier, draft) : draft);
		}
	}
	return [...byKind.values()].flatMap(own => [...own.values()]).sort((a, b) => a.line - b.line);
}

function identify({ object, saved }: Draft): string {
	const told = [['involvedObject', 'kind'], ['reason'], ['message']].map(
		path => textOf(object, ...path)?.split('\n')[0],
	);
	return object.kind === 'Event' && !saved ? [keyOf(object), ...told].join('\n') : keyOf(object);
}

function dropDeleted(known: Map<string, Draft>, { kind, namespace }: SavedListing, listed: readonly Draft[]): void {
	const own = listed.map(({ object }) => object).filter(object => object.kind === kind);
	const keys = new Set(own.map(keyOf));
	const stemOf = ({ metadata }: KubeObject): string => metadata.name.slice(0, metadata.name.lastIndexOf('-') + 1);
	const failing = new Set(own.filter(object => conditionOf(object, 'Ready')?.status === 'False').map(stemOf));
	for (const [key, { object, detail }] of known) {
		// If its successor fails too, the description of a pod is all that shows why.
		const isEvidence = kind === 'Pod' && detail !== 'row' && stemOf(object) !== '' && failing.has(stemOf(object));
		if ((namespace === undefined || object.metadata.namespace === namespace) && !keys.has(key) && !isEvidence) {
			known.delete(key);
		}
	}
}

/** The later output wins. An earlier one adds what the later one cannot show, unless the state has changed. */
function merge(earlier: Draft, later: Draft): Draft {
	const gain = compareDetail(later, earlier);
	const [before, after] = [earlier.object, later.object];
	if (later.saved) {
		return later;
	}
	if (hasChanged(before, after)) {
		const spec = gain < 0 || later.detail === 'row' ? overlay(before.spec, after.spec, gain < 0) : after.spec;
		const { labels, ownerReferences, creationTimestamp } = before.metadata;
		const metadata = overlay({ labels, ownerReferences, creationTimestamp }, after.metadata, false);
		return { ...later, object: { ...after, metadata, spec } };
	}
	if (earlier.saved) {
		return earlier;
	}
	const { creationTimestamp } = before.metadata;
	if (later.detail === 'described') {
		// A table has the age, and the number of ready replicas.
		const status = gain > 0 && after.kind !== 'Pod' ? overlay(before.status, after.status, false) : after.status;
		return { ...later, object: { ...after, metadata: overlay({ creationTimestamp }, after.metadata, false), status } };
	}
	if (gain === 0) {
		return { ...later, object: overlay(before, after, false) };
	}
	const metadata = {
		...after.metadata,
		...overlay({ creationTimestamp: after.metadata.creationTimestamp }, before.metadata, false),
	};
	const isPod = after.kind === 'Pod';
	return { ...earlier, object: { ...(isPod ? before : overlay(before, after, true)), metadata } };
}

function hasChanged(before: KubeObject, after: KubeObject): boolean {
	const phases = [before, after].flatMap(object => textOf(object, 'status', 'phase') ?? []);
	if (after.kind !== 'Pod') {
		return isReady(before) !== isReady(after) || new Set(phases).size > 1;
	}
	const isScheduled =
		textOf(after, 'spec', 'nodeName') !== undefined ||
		(textOf(after, 'status', 'printed', 'status') ?? 'Pending') !== 'Pending';
	const hasEnded = new Set(phases).size > 1 && phases.includes('Succeeded');
	return (
		isReady(before) !== isReady(after) ||
		hasEnded ||
		(conditionOf(before, 'PodScheduled')?.status === 'False' && isScheduled)
	);
}

/** The fields of `later` over those of `earlier`. `keepsLists`: the lists of `earlier` have more detail. */
function overlay<T>(earlier: unknown, later: T, keepsLists: boolean): T {
	if (isObject(earlier) && isObject(later)) {
		const keys = [...new Set([...Object.keys(earlier), ...Object.keys(later)])];
		// Safe because both are outputs of the same object, so a field has the same type in both.
		return Object.fromEntries(keys.map(key => [key, overlay(earlier[key], later[key], keepsLists)])) as T;
	}
	return later === undefined || (keepsLists && Array.isArray(earlier)) ? (earlier as T) : later;
}
