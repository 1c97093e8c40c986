import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { finish } from '../../base/node/yielding.ts';
import { yamlText, type Json } from '../../base/yaml-text.ts';
import { applicable, lostVolumeOf } from '../applicable.ts';
import { deletedObjects, isMissed, type DeletedObject } from '../deleted-objects.ts';
import { StoredCluster } from '../stored-cluster.ts';
import { isUnreadable } from '../stored-object.ts';
import { objectLabel, referenceOf, type KubeObject, type KubeOwner } from '../../model/kubernetes.ts';
import type { OpenBackup } from './open-backup.ts';

export interface Wanted {
	/** In any form that kubectl accepts: `deploy`, `deployments`, `Deployment`. All kinds if undefined. */
	readonly kind?: string;
	/** `NAMESPACE/NAME`, or `NAME` of an object without a namespace. */
	readonly name?: string;
	readonly namespace?: string;
	/** Also what controllers create again, such as pods of a Deployment. */
	readonly all: boolean;
}

export interface Deletion {
	readonly label: string;
	readonly revision: number;
	/** Milliseconds since 1970. */
	readonly time: number | undefined;
	/** Whether it is from a free page. Then it was deleted before `revision` and `time`. */
	readonly isCompacted: boolean;
	/** Undefined if the object cannot be read; `label` gives the reason. */
	readonly object?: KubeObject;
}

export interface Deletions {
	/** In the order in which they must be created. */
	readonly found: readonly Deletion[];
	/** Older deletions are only found if a free page still has the object. */
	readonly since: { readonly revision: number; readonly time: number | undefined };
	/** YAML of a found object for `kubectl apply`. */
	manifestOf(object: KubeObject): string;
}

/** Finds deleted objects that an open backup still contains. */
export async function findDeletions(backup: OpenBackup, wanted: Wanted, signal: AbortSignal): Promise<Deletions> {
	const { history, root, times } = backup;
	const cluster = new StoredCluster(history, root, history.newest, { showSecrets: true });
	const accept = accepting(cluster, wanted);
	const deleted = await finish(deletedObjects(history, root), signal);
	const exists = ({ apiVersion, kind, name, uid }: KubeOwner, namespace: string | undefined) => {
		const [version = '', group = ''] = apiVersion.split('/').reverse();
		const resource = cluster.resources.find(
			each => each.group === group && each.version === version && each.kind === kind,
		);
		const owner = resource && cluster.one(resource, resource.namespaced ? namespace : undefined, name);
		return owner !== undefined && !isUnreadable(owner) && owner.metadata.uid === uid;
	};
	const compacted = new Set(deleted.filter(each => each.isCompacted).map(({ object }) => object));
	const warning = `# ${t('From a free page of the database. A newer version may have existed.')}\n`;
	return {
		found: deleted.filter(accept).map(each => ({
			label: isUnreadable(each.object) ? `${each.key} (${each.object.reason})` : objectLabel(referenceOf(each.object)),
			revision: each.deletedAt,
			isCompacted: each.isCompacted,
			time: times.timeOf(each.deletedAt),
			...(!isUnreadable(each.object) && { object: each.object }),
		})),
		since: { revision: history.oldest, time: times.timeOf(history.oldest) },
		manifestOf: object =>
			(compacted.has(object) ? warning : '') + manifestOf(object, owner => exists(owner, object.metadata.namespace)),
	};
}

function manifestOf(object: KubeObject, exists: (owner: KubeOwner) => boolean): string {
	const volume = lostVolumeOf(object);
	const warning = volume && t('This claim was bound to the volume {0}. A new claim gets a new, empty volume.', volume);
	// Safe because the manifest contains no undefined values.
	return `${warning ? `# ${warning}\n` : ''}${yamlText(applicable(object, exists) as Json)}`;
}

function accepting(cluster: StoredCluster, { kind, name, namespace, all }: Wanted) {
	const known = kind === undefined ? [] : cluster.named(kind);
	const kinds = new Set([kind, ...known.map(each => each.kind)].map(each => each?.toLowerCase()));
	return (deleted: DeletedObject): boolean => {
		const { object } = deleted;
		if (isUnreadable(object)) {
			const { key } = deleted;
			return (
				(kind === undefined || known.some(({ prefix }) => key === `${prefix}${name}`)) &&
				(namespace === undefined || key.includes(`/${namespace}/`))
			);
		}
		const { metadata } = object;
		const fullName = metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
		const isOfNamespace =
			metadata.namespace === namespace || (object.kind === 'Namespace' && metadata.name === namespace);
		return (
			(kind === undefined || kinds.has(object.kind.toLowerCase())) &&
			(name === undefined || fullName === name) &&
			(namespace === undefined || isOfNamespace) &&
			(all || name !== undefined || isMissed(object))
		);
	};
}

/** The only object that matches. Throws `ExpectedError` if there is none. */
export function onlyOne({ found, since }: Deletions, kind: string, name: string): KubeObject {
	const last = found.at(-1);
	const object = last?.object;
	if (last && object === undefined) {
		throw new ExpectedError(t('The deleted object cannot be read: {0}', last.label));
	}
	if (object === undefined) {
		throw new ExpectedError(
			t('No deleted {0} "{1}" found. The backup shows deletions since revision {2}.', kind, name, since.revision),
		);
	}
	return object;
}
