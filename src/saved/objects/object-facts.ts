import { atOnce } from '../../base/at-once.ts';
import { t } from '../../base/localize.ts';
import type { Collected } from '../../engine/collect.ts';
import { lastedMs } from '../../kubernetes/analysis/time.ts';
import { readListedObject } from '../../kubernetes/client/read-object.ts';
import {
	kubernetesResources,
	resourceInWords,
	resourceNames,
	type KubernetesResource,
	type ResourceName,
} from '../../model/kubernetes-resources.ts';
import { isWhole, type KubeObject, type Listing, type Listings } from '../../model/kubernetes.ts';
import type { Saved, SavedListing, SavedObject } from '../saved.ts';
import { distributionOf } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { groupOf } from '../../model/anchor.ts';
import { deriveFacts } from './derive-facts.ts';
import { briefOf, joinObjects } from './join-objects.ts';
import { findFactNames } from './kinds.ts';
import { linkObjects } from './link-objects.ts';
import { findLeasesTime, findObjectsTime, showsTime } from './objects-time.ts';
import { addEndpointSlices } from './endpoint-slices.ts';
import { withServiceAddresses } from './variable-addresses.ts';

export { findObjectsTime } from './objects-time.ts';

/** The facts that the API server would have given at `now`. A kind that was not saved is a gap. Only `now` without objects. */
export function objectFacts(saved: Saved, now: number): Collected {
	return atOnce(collectingObjectFacts(saved, now));
}

/** `objectFacts` in steps of one object. */
export function* collectingObjectFacts(saved: Saved, now: number): Generator<void, Collected> {
	if (saved.objects.length === 0) {
		return { facts: { now }, gaps: {} };
	}
	const dated = saved.objects.map(each => (each.at ? { ...each, object: each.at(now) } : each));
	const { objects: joined, listings: complete } = addEndpointSlices({ ...saved, objects: joinObjects(dated) });
	const services = new Set(
		joined.map(briefOf).flatMap(({ kind, metadata }) => (kind === 'Service' ? metadata.name : [])),
	);
	const cleaned: KubeObject[] = [];
	for (const each of joined) {
		const object = factNamesOf(briefOf(each)).length > 0 ? clean(each, briefOf(each)) : undefined;
		cleaned.push(...(object ? [withServiceAddresses(object, briefOf(each), services)] : []));
		yield;
	}
	const byKind = Map.groupBy(linkObjects(cleaned), object => factNamesOf(object)[0]);
	const scopes = Map.groupBy(complete, ({ group, kind }) => findFactNames(group, kind)[0]);
	const listings: { -readonly [Name in ResourceName]?: Listing } = {};
	for (const first of new Set([...byKind.keys(), ...scopes.keys()])) {
		for (const name of resourceNames.filter(each => first && isSameResource(each, first))) {
			const objects = selectObjects(kubernetesResources[name], byKind.get(first) ?? [], joined);
			listings[name] = toListing(objects, scopes.get(first) ?? [], findRelevantNamespaces(name, byKind, complete));
		}
		yield;
	}
	if (listings.leases) {
		const leases = joined.filter(each => briefOf(each).kind === 'Lease');
		listings.leases = { ...listings.leases, readAt: findLeasesTime(leases, now) };
	}
	const derived = deriveFacts(listings, joined);
	const isNowEstimated = saved.collectedAt === undefined && now === findObjectsTime(saved) && !showsTime(listings);
	const { distribution } = distributionOf({
		gitVersion: derived.facts.apiServerVersion?.gitVersion ?? '',
		groups: [...new Set(joined.map(each => groupOf(briefOf(each).apiVersion)))],
		nodes: listings.nodes?.objects ?? [],
		pods: listings.pods?.objects ?? [],
	});
	return {
		facts: {
			now: now + (isNowEstimated ? lastedMs : 0),
			savedObjects: { isNowEstimated, ...(distribution !== 'unknown' && { distribution }) },
			...listings,
			...derived.facts,
		},
		gaps: { ...listGaps(listings), ...derived.gaps },
	};
}

function factNamesOf({ apiVersion, kind }: KubeObject): readonly ResourceName[] {
	return findFactNames(groupOf(apiVersion), kind);
}

function isSameResource(a: ResourceName, b: ResourceName): boolean {
	return resourceInWords(kubernetesResources[a]) === resourceInWords(kubernetesResources[b]);
}

function clean({ detail }: SavedObject, given: KubeObject): KubeObject | undefined {
	const object = readListedObject(given);
	return object && detail !== 'whole' ? { ...object, metadata: { ...object.metadata, rebuiltFrom: detail } } : object;
}

/** As much as a diagnosis reads of a running cluster. */
function selectObjects(
	{ metadataOnly, only }: KubernetesResource,
	objects: readonly KubeObject[],
	all: readonly SavedObject[],
): readonly KubeObject[] {
	if (!only) {
		return metadataOnly ? objects.map(({ apiVersion, kind, metadata }) => ({ apiVersion, kind, metadata })) : objects;
	}
	const isNamed = ({ kind, metadata }: KubeObject): boolean =>
		kind === objects[0]?.kind && metadata.namespace === only.namespace && only.names.includes(metadata.name);
	return all.filter(each => isNamed(briefOf(each))).flatMap(each => clean(each, each.object) ?? []);
}

/** The namespaces that stand for the whole cluster in a listing; undefined if they are not known. */
function findRelevantNamespaces(
	name: ResourceName,
	byKind: ReadonlyMap<ResourceName | undefined, readonly KubeObject[]>,
	complete: readonly SavedListing[],
): readonly (string | undefined)[] | undefined {
	const { group, only }: KubernetesResource = kubernetesResources[name];
	const clusters = byKind.get('clusters');
	if (only) {
		return [only.namespace];
	}
	// All objects of a Cluster are in its namespace, except for these.
	if (clusters && group.endsWith('cluster.x-k8s.io') && !['clusterClasses', 'byoHosts', 'providers'].includes(name)) {
		return [...clusters, ...(byKind.get('machines') ?? [])].map(({ metadata }) => metadata.namespace);
	}
	const hasAll = complete.some(({ kind }) => kind === 'Namespace');
	return hasAll ? byKind.get('namespaces')?.map(({ metadata }) => metadata.name) : undefined;
}

function toListing(
	objects: readonly KubeObject[],
	own: readonly SavedListing[],
	relevant: readonly (string | undefined)[] | undefined,
): Listing {
	const covered = new Set(own.map(({ namespace }) => namespace));
	const isCovered = covered.has(undefined) || relevant?.every(namespace => covered.has(namespace));
	const namespaces = [...covered].filter(namespace => namespace !== undefined);
	const partial = isCovered ? (objects.every(isWhole) ? undefined : {}) : { namespaces };
	return { served: true, objects, ...(partial && { partial }) };
}

function listGaps(listings: Partial<Listings>): Collected['gaps'] {
	const missing = resourceNames.filter(name => !listings[name]);
	return Object.fromEntries(
		missing.map(name => [name, t('{0} were not saved.', resourceInWords(kubernetesResources[name]))]),
	);
}
