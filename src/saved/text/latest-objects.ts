import { isObject } from '../../base/shapes.ts';
import { keyOf, templateHash } from '../../kubernetes/analysis/lookup.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { groupOf } from '../../model/anchor.ts';
import { conditionOf, numberOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { compareDetail, type SavedListing } from '../saved.ts';
import { stemOf, type Draft } from './draft.ts';
import type { PlacedAnswer } from './place-answers.ts';

/** Each object once, in its last state. An object that a later listing lacks was deleted. */
export function latestObjects(answers: readonly PlacedAnswer[]): Draft[] {
	const byKind = new Map<string, Map<string, Draft>>();
	const ofKind = (group: string, kind: string): Map<string, Draft> => {
		const own = byKind.get(`${group}/${kind}`) ?? new Map<string, Draft>();
		byKind.set(`${group}/${kind}`, own);
		return own;
	};
	const selected = new Map<string, readonly Draft[]>();
	const deleted = new Set<string>();
	for (const { call, drafts, listings, selection, rest } of answers) {
		for (const { apiVersion, kind } of selection === undefined ? [] : (call?.kinds ?? [])) {
			const own = drafts.filter(({ object }) => object.kind === kind);
			const before = kind === 'Event' ? [] : (selected.get(`${selection} ${kind}`) ?? []);
			// The context can have changed, so two lists without a selector must have something in common.
			const isSame = call?.flags.has('selector') === true || haveSameWorkload(before, own);
			dropUnlisted(ofKind(groupOf(apiVersion), kind), isSame ? before : [], own);
			selected.set(`${selection} ${kind}`, own);
		}
		rest.forEach(({ text }) => deleted.add(deletedPod.exec(text)?.[1] ?? ''));
		dropReplaced(ofKind('', 'Pod'), deleted, drafts);
		for (const listing of listings.filter(({ kind }) => kind !== 'Event')) {
			dropDeleted(ofKind(listing.group, listing.kind), listing, drafts);
		}
		for (const draft of drafts) {
			const own = ofKind(groupOf(draft.object.apiVersion), draft.object.kind);
			const key = identify(draft);
			const earlier = own.get(key);
			own.set(key, earlier ? merge(earlier, draft) : draft);
		}
		countLaterPods(drafts, kind => ofKind('apps', kind));
	}
	return [...byKind.values()].flatMap(own => [...own.values()]).sort((a, b) => a.line - b.line);
}

function dropUnlisted(known: Map<string, Draft>, before: readonly Draft[], listed: readonly Draft[]): void {
	const keys = new Set(listed.map(identify));
	for (const key of before.map(identify)) {
		// A description of it can be all that shows why its successor fails.
		if (!keys.has(key) && known.get(key)?.detail === 'row') {
			known.delete(key);
		}
	}
}

/** Also for pods of different versions of a Deployment. */
function findWorkload(object: KubeObject): string {
	const stem = stemOf(object).replace(/-$/, '');
	return `${object.metadata.namespace}/${stem.replace(templateHash, '')}`;
}

function haveSameWorkload(a: readonly Draft[], b: readonly Draft[]): boolean {
	const workloads = new Set(a.map(({ object }) => findWorkload(object)));
	return b.some(({ object }) => workloads.has(findWorkload(object)));
}

const deletedPod = /^(?:Error from server \(NotFound\): pods|pod) "([^"]{1,253})" (?:not found|(?:force )?deleted)/;

/** To delete a pod repairs nothing, so it counts until the text shows a new pod of its workload. */
function dropReplaced(known: Map<string, Draft>, deleted: ReadonlySet<string>, drafts: readonly Draft[]): void {
	const added = drafts.map(({ object }) => object).filter(object => object.kind === 'Pod' && !known.has(keyOf(object)));
	const repaired = new Set(added.filter(isReady).map(findWorkload));
	for (const [key, { object }] of repaired.size > 0 ? known : []) {
		if (deleted.has(object.metadata.name) && repaired.has(findWorkload(object))) {
			known.delete(key);
		}
	}
}

/** What the name of a pod adds to that of its workload. */
const podSuffixes = { Deployment: /-\w{1,10}-\w{5}$/, ReplicaSet: /-\w{5}$/, StatefulSet: /-\d{1,9}$/ };

/** An earlier row of a workload that lacked pods is outdated if this output shows them all ready. */
function countLaterPods(drafts: readonly Draft[], ofKind: (kind: string) => Map<string, Draft>): void {
	const pods = drafts.map(({ object }) => object).filter(object => object.kind === 'Pod');
	for (const [kind, suffix] of Object.entries(podSuffixes)) {
		const named = pods.filter(pod => suffix.test(pod.metadata.name) && !pod.metadata.deletionTimestamp);
		const byOwner = Map.groupBy(named, ({ metadata: { namespace, name } }) =>
			keyOf({ kind, namespace, name: name.replace(suffix, '') }),
		);
		for (const [key, own] of byOwner) {
			const row = ofKind(kind).get(key);
			const isEarlier = row?.detail === 'row' && row.line < (drafts[0]?.line ?? 0);
			if (isEarlier && own.length === numberOf(row.object, 'spec', 'replicas') && own.every(isReady)) {
				const status = overlay(row.object.status, { readyReplicas: own.length, availableReplicas: own.length }, false);
				ofKind(kind).set(key, { ...row, object: { ...row.object, status } });
			}
		}
	}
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
	const failing = new Set(own.filter(object => conditionOf(object, 'Ready')?.status === 'False').map(stemOf));
	for (const [key, { object, detail }] of known) {
		// If its successor fails too, the description of a pod is all that shows why.
		const isEvidence = kind === 'Pod' && detail !== 'row' && failing.has(stemOf(object));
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
		// Only the state between two pauses shows why a container ends.
		const [was, is] = [before, after].map(object => textOf(object, 'status', 'printed', 'status'));
		if (was?.endsWith('OOMKilled') && is?.endsWith('CrashLoopBackOff')) {
			return earlier;
		}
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
		(after.metadata.deletionTimestamp !== undefined && before.metadata.deletionTimestamp === undefined) ||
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
