import { memoize } from '../../../base/memoize.ts';
import { flagValue } from '../../../host/mask/listed.ts';
import { keptObject } from '../../../kubernetes/analysis/listed/kept-object.ts';
import { isRewrittenOften } from '../../../kubernetes/analysis/listed/rewritten-objects.ts';
import { findByName } from '../../../kubernetes/analysis/lookup.ts';
import { componentOf, controlPlanePods, flagsOf, imageOf, nodeNameOf } from '../../../kubernetes/analysis/pods.ts';
import type { Facts } from '../../../model/facts.ts';
import type { ResourceName } from '../../../model/kubernetes-resources.ts';
import {
	covers,
	isWhole,
	itemsOf,
	jsonEntriesOf,
	objectLabel,
	referenceOf,
	textOf,
	type Json,
	type KubeObject,
	type Listing,
} from '../../../model/kubernetes.ts';
import type { StateGroup, StateItem } from '../../../model/states/kept-state.ts';
import { digestOf } from '../compare-groups.ts';
import type { ReadAt } from '../state-source.ts';

/** What people set. Pods, ReplicaSets, Jobs and EndpointSlices count only through their owners. */
const comparedLists: readonly ResourceName[] = [
	...(['nodes', 'namespaces', 'services', 'persistentVolumeClaims', 'resourceQuotas', 'limitRanges'] as const),
	...(['configMaps', 'configMapNames', 'secrets', 'serviceAccounts'] as const),
	...(['deployments', 'daemonSets', 'statefulSets', 'cronJobs'] as const),
	...(['podDisruptionBudgets', 'horizontalPodAutoscalers', 'runtimeClasses', 'priorityClasses'] as const),
	...(['ingresses', 'ingressClasses', 'networkPolicies', 'gateways', 'httpRoutes'] as const),
	...(['storageClasses', 'csiDrivers', 'customResourceDefinitions', 'apiServices'] as const),
	...(['clusterRoles', 'clusterRoleBindings', 'roles', 'roleBindings'] as const),
	...(['validatingWebhookConfigurations', 'mutatingWebhookConfigurations', 'flowSchemas', 'priorityLevels'] as const),
];

/** Only the metadata of these is listed, and it does not name their kind. */
const kindsOfMetadata: Partial<Record<ResourceName, string>> = {
	configMapNames: 'ConfigMap',
	secrets: 'Secret',
	serviceAccounts: 'ServiceAccount',
};

/** Controllers and tools write these. */
const writtenByPrograms =
	/^(?:(?:deployment|deprecated\.daemonset|pv|volume|volumes|node\.alpha|endpoints)\.[\w.]+|[\w.]+\.io\/(?:last-applied-configuration|nodeid))/;

/** The node controller sets and removes these by the state of a node. */
const automaticTaint = /^node\.(?:cloudprovider\.)?kubernetes\.io\//;

function readContent(object: KubeObject): Json {
	const { apiVersion: _version, kind, metadata, status: _status, ...own } = keptObject({ ...object, status: {} });
	const annotations = Object.entries(metadata.annotations ?? {}).filter(([name]) => !writtenByPrograms.test(name));
	const content = {
		metadata: {
			...(metadata.labels && { labels: metadata.labels }),
			...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
		},
		...own,
	};
	if (kind === 'Node') {
		const taints = itemsOf(own, 'spec', 'taints').filter(taint => !automaticTaint.test(textOf(taint, 'key') ?? ''));
		const spec = Object.fromEntries(jsonEntriesOf(own, 'spec').filter(([field]) => field !== 'taints'));
		const versions = jsonEntriesOf(object, 'status', 'nodeInfo').filter(([field]) =>
			/^(?:kubelet|containerRuntime|kernel)Version$/.test(field),
		);
		return {
			...content,
			spec: { ...spec, ...(taints.length > 0 && { taints }) },
			nodeInfo: Object.fromEntries(versions),
		};
	}
	// A controller fills in the rules of an aggregated role.
	return own['aggregationRule'] === undefined ? content : { ...content, rules: [] };
}

/** A watched object stays the same until it changes, and so does its item. `kind` is that of an object with only metadata. */
export const toObjectItem = memoize((object: KubeObject, kind: string | undefined): StateItem => {
	const { uid, generation, creationTimestamp, lastChange } = object.metadata;
	const reference = { ...referenceOf(object), ...(kind !== undefined && { apiVersion: 'v1', kind }) };
	const [createdAt, writtenAt] = [creationTimestamp, lastChange?.time].map(time => Date.parse(time ?? ''));
	return {
		name: objectLabel(reference),
		object: reference,
		...(isWhole(object) && uid !== '' && { uid }),
		...(generation !== undefined && { generation }),
		...(createdAt && { createdAt }),
		...(lastChange && writtenAt && { writtenAt, by: lastChange.manager }),
		...(kind === undefined && isWhole(object) && { content: readContent(object) }),
	};
});

const itemsOfLists = new WeakMap<readonly KubeObject[], readonly StateItem[]>();

function* readItems(name: ResourceName, { objects }: Listing): Generator<void, readonly StateItem[]> {
	const known = itemsOfLists.get(objects);
	if (known) {
		return known;
	}
	const kind = kindsOfMetadata[name];
	const items: StateItem[] = [];
	for (const object of objects) {
		if (!(kind !== undefined && isRewrittenOften(object)) && !isLeftOut(object, name)) {
			const item = toObjectItem(object, kind);
			// The timeline compares items without a pause, so their digests are made here.
			digestOf(item);
			items.push(item);
		}
		yield;
	}
	itemsOfLists.set(objects, items);
	return items;
}

/** Each namespace gets the account `default`. An object that is being deleted is as good as gone. */
function isLeftOut({ metadata }: KubeObject, list: ResourceName): boolean {
	return (list === 'serviceAccounts' && metadata.name === 'default') || metadata.deletionTimestamp !== undefined;
}

/** The ConfigMaps whose content is read come without their writer. */
function withWriters(items: readonly StateItem[], { configMapNames }: Partial<Facts>): StateItem[] {
	return items.map(item => {
		const listed = item.object && configMapNames && findByName(configMapNames, item.object.namespace, item.object.name);
		const { writtenAt, by, uid } = listed ? toObjectItem(listed, kindsOfMetadata.configMapNames) : item;
		return writtenAt && by && uid === item.uid ? { ...item, writtenAt, by } : item;
	});
}

/** A mirror pod keeps the values that the file of its host would keep. One that is missing can be one that restarts. */
function readStaticPods({ pods }: Partial<Facts>): StateItem[] {
	return controlPlanePods(pods?.objects ?? [])
		.filter(isWhole)
		.map(pod => {
			const component = componentOf(pod) ?? '';
			const flags = Object.entries(flagsOf(pod)).map(([flag, value]) => [
				`--${flag}`,
				flagValue(component, flag, value),
			]);
			const writtenAt = Date.parse(pod.metadata.creationTimestamp ?? '');
			return {
				name: `${component} ${nodeNameOf(pod)}`,
				components: [component],
				...(writtenAt && { writtenAt }),
				content: { image: imageOf(pod), ...Object.fromEntries(flags), ...readPodFields(keptObject(pod)) },
			};
		});
}

function readPodFields(pod: KubeObject): Readonly<Record<string, Json>> {
	const fields = [...jsonEntriesOf(pod, 'spec'), ...jsonEntriesOf(pod, 'spec', 'containers', 0)];
	return Object.fromEntries(
		fields.filter(([name]) => /^(?:hostNetwork|volumes|volumeMounts|resources|\w+Probe)$/.test(name)),
	);
}

function readKubelets({ kubeletAccess = [] }: Partial<Facts>): StateItem[] {
	return kubeletAccess.flatMap(({ node, config }) =>
		config ? [{ name: `kubelet ${node}`, components: ['kubelet'], content: config }] : [],
	);
}

export function* readObjectGroups(facts: Partial<Facts>, readAt: ReadAt): Generator<void, StateGroup[]> {
	const groups: StateGroup[] = [];
	for (const name of comparedLists) {
		const [listing, at] = [facts[name], readAt(name)];
		// The cache of an API server can be old, and a kind that it no longer serves was not deleted.
		if (listing?.served && !listing.cached && at !== undefined) {
			const items = yield* readItems(name, listing);
			const namespaces = listing.partial?.namespaces;
			groups.push({
				name,
				source: 'objects',
				readAt: at,
				isComplete: covers(listing),
				...(namespaces && { namespaces }),
				items: name === 'configMaps' ? withWriters(items, facts) : items,
			});
		}
	}
	const ofPrograms = [
		{ name: 'static pods', items: readStaticPods(facts), at: readAt('pods') },
		{ name: 'kubelets', items: readKubelets(facts), at: readAt('kubeletAccess') },
	].flatMap(({ name, items, at }): StateGroup[] =>
		at === undefined || items.length === 0 ? [] : [{ name, source: 'objects', readAt: at, isComplete: false, items }],
	);
	return [...groups, ...ofPrograms];
}
