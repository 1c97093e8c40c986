import { ExpectedError } from '../../base/errors.ts';
import { turnsOf } from '../../base/turns.ts';
import { denialOf } from '../../kubernetes/client/lists.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { resourceInWords } from '../../model/kubernetes-resources.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { PermissionError } from '../../model/permission.ts';
import type { ObjectReference } from '../../model/shapes/kube-object-shape.ts';
import { maxRequests, readKinds, type Kind } from './kinds.ts';

export interface IndexedObject {
	readonly object: ObjectReference;
	/** Such as `deployments.apps`. */
	readonly resource: string;
}

interface Entry extends IndexedObject {
	/** `namespace/name kind` in lower case. */
	readonly text: string;
}

/** Quorum default: Kubernetes supports 150,000 pods. */
const maxObjects = 300_000;

/** The names of all objects of a cluster. It can be searched while it is read. */
export class ObjectIndex {
	/** The kinds that were not read, or only in part. */
	readonly incomplete = new Set<string>();
	/** By kind, the most used first. */
	readonly #kinds: Entry[][] = [];
	#count = 0;

	/** Reads only metadata. A user who may not list all namespaces gets the objects of `ownNamespace`. */
	async read(cluster: ReadableCluster, ownNamespace: string, onPage: () => void, signal: AbortSignal): Promise<void> {
		const { kinds, failed } = await readKinds(cluster, signal);
		failed.forEach(group => this.incomplete.add(group));
		const readKind = async (kind: Kind, entries: Entry[], namespace?: string): Promise<void> => {
			const resource = resourceInWords(kind);
			const query = namespace === undefined ? {} : { namespace };
			try {
				signal.throwIfAborted();
				for await (const { objects } of cluster.lists.pages(
					{ ...kind, metadataOnly: true },
					kind.versions[0],
					query,
					signal,
				)) {
					objects.forEach(({ metadata }) => entries.push(createEntry(kind, resource, metadata)));
					this.#count += objects.length;
					onPage();
					if (this.#count > maxObjects) {
						this.incomplete.add(resource);
						return;
					}
				}
			} catch (error) {
				const reason = denialOf(error, 'list', kind, namespace);
				if (!(reason instanceof ExpectedError) && !signal.aborted) {
					throw error;
				}
				this.incomplete.add(resource);
				if (reason instanceof PermissionError && kind.namespaced && namespace === undefined) {
					await readKind(kind, entries, ownNamespace);
				}
			}
		};
		const inTurn = turnsOf(maxRequests);
		// An event is named after its object, and would hide it.
		const reads = kinds
			.filter(({ kind }) => kind !== 'Event')
			.map(kind => {
				const entries: Entry[] = [];
				this.#kinds.push(entries);
				return inTurn(() => readKind(kind, entries));
			});
		await Promise.all(reads);
	}

	/** The objects with all words in their name, namespace or kind. First those with that very name, then with it in their name. */
	search(typed: string, limit: number): { readonly found: IndexedObject[]; readonly total: number } {
		const words = typed.toLowerCase().trim().split(/\s+/);
		const names = words.map(word => word.slice(word.indexOf('/') + 1));
		const ranks: [Entry[], Entry[], Entry[]] = [[], [], []];
		for (const entries of this.#kinds) {
			for (const entry of entries.filter(({ text }) => words.every(word => text.includes(word)))) {
				const { name } = entry.object;
				const isInName = names.some(each => name.includes(each));
				ranks[names.includes(name) ? 0 : isInName ? 1 : 2].push(entry);
			}
		}
		const total = ranks.reduce((sum, { length }) => sum + length, 0);
		return { found: ranks.flatMap(rank => rank.slice(0, limit)).slice(0, limit), total };
	}
}

function createEntry(
	{ group, versions: [version], kind }: Kind,
	resource: string,
	{ namespace, name }: KubeObject['metadata'],
): Entry {
	const apiVersion = group === '' ? version : `${group}/${version}`;
	return {
		object: { apiVersion, kind, ...(namespace !== undefined && { namespace }), name },
		resource,
		text: `${namespace ?? ''}/${name} ${kind}`.toLowerCase(),
	};
}
