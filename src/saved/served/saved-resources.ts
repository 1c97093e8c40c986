import { asServed } from '../../backup/as-served.ts';
import { eventGroup } from '../../backup/event-group.ts';
import { builtInAt, definedBy, type StoredResource } from '../../backup/resources.ts';
import { groupOf } from '../../model/anchor.ts';
import type { KubeObject, ObjectReference } from '../../model/kubernetes.ts';
import { guessPlural } from '../objects/kinds.ts';

/** The same for all versions of a kind, and for both APIs of Events. */
export function kindKey({ group, kind }: Pick<StoredResource, 'group' | 'kind'>): string {
	return `${group === eventGroup ? '' : group}/${kind}`;
}

export function kindKeyOf({ apiVersion, kind }: ObjectReference | KubeObject): string {
	return kindKey({ group: groupOf(apiVersion), kind });
}

/**
 * What discovery lists: the built-in and the defined kinds, and those that only their objects show. A kind with objects is served
 * in the versions in which they were saved, because only an API server can convert them.
 */
export function listResources(objects: readonly KubeObject[]): StoredResource[] {
	const byKind = Map.groupBy(objects, kindKeyOf);
	const definitions = byKind.get('apiextensions.k8s.io/CustomResourceDefinition') ?? [];
	const described = [...builtInAt('/'), ...definitions.flatMap(each => definedBy(asServed(each), '/'))];
	const known = Map.groupBy(described, kindKey);
	const saved = [...byKind].flatMap(([key, own]) =>
		[...new Map(own.map(each => [each.apiVersion, each])).values()].map(example => {
			const version = example.apiVersion.slice(example.apiVersion.indexOf('/') + 1);
			const versions = known.get(key) ?? [];
			const resource = versions.find(each => each.version === version) ?? versions[0] ?? guessResource(example, own);
			return { ...resource, version };
		}),
	);
	const order = new Map([...known.keys()].map((key, index) => [key, index]));
	const placeOf = (resource: StoredResource) => order.get(kindKey(resource)) ?? order.size;
	return [...described.filter(each => !byKind.has(kindKey(each))), ...saved]
		.sort((a, b) => placeOf(a) - placeOf(b))
		.flatMap(each => (kindKey(each) === '/Event' ? [each, { ...each, group: eventGroup }] : [each]));
}

/** If the plural is wrong, kubectl still accepts the kind. */
function guessResource({ apiVersion, kind }: KubeObject, objects: readonly KubeObject[]): StoredResource {
	const [group, plural] = [groupOf(apiVersion), guessPlural(kind)];
	return {
		group,
		version: '',
		plural,
		singular: kind.toLowerCase(),
		kind,
		namespaced: objects.some(({ metadata }) => metadata.namespace !== undefined),
		shortNames: [],
		categories: [],
		prefix: `/${group}/${plural}/`,
	};
}
