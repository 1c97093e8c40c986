import type { KubeObject } from '../model/kubernetes.ts';
import type { KeptHistory } from '../storage/format/kept-history.ts';
import { isUnreadable, storedObject, type Unreadable } from './stored-object.ts';

/** An object that existed and does not exist at the newest revision. */
export interface DeletedObject {
	readonly key: string;
	/** The revision that deleted it; for a compacted deletion, the oldest revision of the history. */
	readonly deletedAt: number;
	/** Whether only free pages show it: the time of the deletion is unknown, and newer versions can be missing. */
	readonly isCompacted: boolean;
	readonly createRevision: number;
	/** The last version. */
	readonly object: KubeObject | Unreadable;
}

/** Objects that controllers recreate: all of a kind, or one per namespace. */
const recreated: Readonly<Record<string, string | true>> = {
	Event: true,
	Lease: true,
	Endpoints: true,
	EndpointSlice: true,
	IPAddress: true,
	VolumeAttachment: true,
	ConfigMap: 'kube-root-ca.crt',
	ServiceAccount: 'default',
};

/** Whether the object must be recreated manually. */
export function isMissed(object: KubeObject | Unreadable): boolean {
	if (isUnreadable(object)) {
		return true;
	}
	const { name, ownerReferences } = object.metadata;
	const isRecreated = [true, name].includes(recreated[object.kind] ?? false);
	return !isRecreated && !ownerReferences?.some(({ controller }) => controller);
}

/** All deleted objects in the history, in the order in which they must be created. */
export function* deletedObjects(history: KeptHistory, root: string): Generator<undefined, readonly DeletedObject[]> {
	const found: DeletedObject[] = [];
	for (const key of history.range(root)) {
		yield;
		const [last, previous] = history.changes(key);
		if (last && !last.isTombstone) {
			continue;
		}
		const before = previous ?? history.changesWithFreed(key).find(({ isTombstone }) => !isTombstone);
		const pair = before && !before.isTombstone ? history.read(key, before) : undefined;
		const object = pair && storedObject(pair);
		// API servers also keep records of their own, which have no name.
		if (object && (isUnreadable(object) || object.metadata.name)) {
			const deletedAt = last?.main ?? history.oldest;
			found.push({ key, deletedAt, isCompacted: previous === undefined, createRevision: pair.createRevision, object });
		}
	}
	return found.sort((a, b) => rankOf(a) - rankOf(b) || a.createRevision - b.createRevision);
}

/** Namespaces and definitions must be created first. */
function rankOf({ object }: DeletedObject): number {
	return !isUnreadable(object) && ['Namespace', 'CustomResourceDefinition'].includes(object.kind) ? 0 : 1;
}
