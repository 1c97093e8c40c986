import { fieldOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import type { KeptHistory } from '../storage/format/kept-history.ts';
import { decodeApiVersion, decodeTextField } from '../storage/format/kubernetes-object.ts';
import { asServed } from './as-served.ts';
import { eventGroup, groupedEvent } from './event-group.ts';
import type { RequiredField } from './request-selectors.ts';
import { builtInAt, definedBy, groupVersionOf, type StoredResource } from './resources.ts';
import { findServed, type ServedCluster } from './served-cluster.ts';
import { isUnreadable, storedObject, withoutSecretData, type Unreadable } from './stored-object.ts';

export interface ClusterOptions {
	/** If false, the values of Secrets are replaced. */
	readonly showSecrets: boolean;
	/** Serve built-in objects only in their stored versions: a typed client such as `kubectl describe` reads another one as empty. */
	readonly onlyStoredVersions?: boolean;
}

/** Keys that show the prefix of an API server. */
const rootPattern = /^(.*?\/)(?:namespaces|minions|apiregistration\.k8s\.io)\//;

/** The `--etcd-prefix` of the API server with a trailing slash; undefined without Kubernetes objects. */
export function registryPrefixOf(history: KeptHistory): string | undefined {
	for (const name of history.names) {
		const root = rootPattern.exec(name)?.[1];
		if (root !== undefined) {
			return root;
		}
	}
	return undefined;
}

/** For any name that kubectl accepts: `deploy`, `deployments`, `Deployment`. */
export function isNamed({ plural, singular, shortNames }: StoredResource, word: string): boolean {
	return [plural, singular, ...shortNames].includes(word.toLowerCase());
}

/** The objects of a Kubernetes cluster at one revision of its etcd. */
export class StoredCluster implements ServedCluster {
	readonly source = 'backup';
	readonly revision: number;
	readonly resources: readonly StoredResource[];
	/** The versions of aggregated API groups, whose objects are not in etcd. */
	readonly aggregated: ReadonlyMap<string, readonly string[]>;
	readonly #history: KeptHistory;
	readonly #options: ClusterOptions;
	/** Field path → key → value of the field. The first query for a field fills it. */
	readonly #indexes = new Map<string, Map<string, string | undefined>>();
	#served: readonly StoredResource[] | undefined;

	constructor(history: KeptHistory, root: string, revision: number, options: ClusterOptions) {
		this.revision = revision;
		this.#history = history;
		this.#options = options;
		const builtIn = builtInAt(root);
		const definitions = builtIn.filter(({ plural }) => plural === 'customresourcedefinitions');
		const defined = definitions.flatMap(resource => this.#readable(resource)).flatMap(each => definedBy(each, root));
		this.resources = [...builtIn, ...defined];
		this.aggregated = this.#aggregated();
	}

	/** What discovery lists. */
	get served(): readonly StoredResource[] {
		this.#served ??= this.resources.flatMap(resource => this.#servedAs(resource));
		return this.#served;
	}

	#servedAs(resource: StoredResource): StoredResource[] {
		if (resource.group === '') {
			return resource.kind === 'Event' ? [resource, { ...resource, group: eventGroup }] : [resource];
		}
		const stored = this.#options.onlyStoredVersions && !resource.printerColumns ? this.#storedVersions(resource) : [];
		return stored.length > 0 ? stored : [resource];
	}

	#storedVersions(resource: StoredResource): StoredResource[] {
		const examples = new Map<string | undefined, string>();
		for (const key of this.#history.range(resource.prefix)) {
			const value = this.#history.at(key, this.revision)?.value;
			if (value) {
				examples.set(decodeApiVersion(value) ?? this.#versionOf(resource, key), key);
			}
		}
		const versions = new Set([...examples.values()].flatMap(key => this.#versionOf(resource, key) ?? []));
		return [...versions].map(each => {
			const [version = '', group = ''] = each.split('/').reverse();
			return { ...resource, group, version };
		});
	}

	#versionOf(resource: StoredResource, key: string): string | undefined {
		const object = this.#read(resource, key);
		return object && !isUnreadable(object) ? object.apiVersion : undefined;
	}

	find(group: string, version: string, plural: string): StoredResource | undefined {
		return findServed(this, group, version, plural);
	}

	named(word: string): StoredResource[] {
		return this.resources.filter(resource => isNamed(resource, word));
	}

	/** The objects of a resource by key, from the key `start` on. Skips those that are known to lack the `required` value. */
	*objects(
		resource: StoredResource,
		namespace?: string,
		start?: string,
		required?: RequiredField,
		skipped?: ReadonlySet<string>,
	): Generator<readonly [key: string, object: KubeObject | Unreadable]> {
		const prefix = `${resource.prefix}${namespace === undefined ? '' : `${namespace}/`}`;
		for (const key of this.#history.range(prefix, start)) {
			const object = required && this.#lacks(key, required) ? undefined : this.#read(resource, key, skipped);
			if (object) {
				yield [key, object];
			}
		}
	}

	#lacks(key: string, { path, value }: RequiredField): boolean {
		const index = this.#indexes.get(path) ?? new Map<string, string | undefined>();
		if (!index.has(key)) {
			const pair = this.#history.at(key, this.revision);
			this.#indexes.set(path, index.set(key, pair && decodeTextField(pair.value, path.split('.'))));
		}
		return (index.get(key) ?? value) !== value;
	}

	#readable(resource: StoredResource): KubeObject[] {
		return Array.from(this.objects(resource), ([, object]) => object).flatMap(each =>
			isUnreadable(each) ? [] : [each],
		);
	}

	one(resource: StoredResource, namespace: string | undefined, name: string): KubeObject | Unreadable | undefined {
		return this.#read(resource, `${resource.prefix}${namespace === undefined ? '' : `${namespace}/`}${name}`);
	}

	#read(resource: StoredResource, key: string, skipped?: ReadonlySet<string>): KubeObject | Unreadable | undefined {
		const pair = this.#history.at(key, this.revision);
		const stored = pair && storedObject(pair, skipped);
		if (stored === undefined || isUnreadable(stored)) {
			return stored;
		}
		if (resource.group === eventGroup) {
			return groupedEvent(stored);
		}
		const served = resource.printerColumns === undefined ? asServed(stored) : stored;
		const object = resource.isConvertible ? { ...served, apiVersion: groupVersionOf(resource) } : served;
		return this.#options.showSecrets ? object : withoutSecretData(object);
	}

	#aggregated(): ReadonlyMap<string, readonly string[]> {
		const resource = this.resources.find(({ plural }) => plural === 'apiservices');
		const remote = resource ? this.#readable(resource).filter(each => fieldOf(each, 'spec', 'service')) : [];
		const groups = Map.groupBy(remote, each => textOf(each, 'spec', 'group') ?? '');
		return new Map([...groups].map(([group, all]) => [group, all.map(each => textOf(each, 'spec', 'version') ?? '')]));
	}
}
