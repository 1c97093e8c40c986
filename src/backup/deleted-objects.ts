import type { KubeObject } from '../model/kubernetes.ts';
import type { KeptHistory } from '../storage/format/kept-history.ts';
import { isDeleted, lifetimesOf, markedAt, objectAt, versionBefore, type Lifetime, type Version } from './lifetimes.ts';
import { groupKindOf, isRecreated, transientKinds } from './recreated.ts';
import { definitionKey, keyParser, type RegistryKey } from './registry-key.ts';
import { isUnreadable, type Unreadable } from './stored-object.ts';

/** An object that is deleted at the newest revision, in its version before the deletion began. */
export interface DeletedObject extends Version {
	readonly key: string;
	readonly parts: RegistryKey;
	/** The revision that deleted it; for a compacted deletion, the oldest of the history; undefined if it still exists. */
	readonly deletedAt: number | undefined;
	/** Whether only free pages show it: the time of the deletion is unknown, and newer versions can be missing. */
	readonly isCompacted: boolean;
	readonly existsAgain: boolean;
	/** Whether a later object of this name was deleted, too. */
	readonly hasSuccessor: boolean;
	/** Whether the cluster creates it again. */
	readonly isRecreated: boolean;
	/** How it relates to the chosen moment, or to the deletion of its namespace or definition; undefined if unknown. */
	readonly timing: 'existed' | 'deleted-earlier' | 'created-later' | undefined;
}

export interface Search {
	readonly accepts: (key: RegistryKey) => boolean;
	/** The objects of this revision, also those that the backup does not show as deleted. */
	readonly at?: number | undefined;
	/** The last deleted object of each key, whenever its namespace or definition was deleted. */
	readonly isLatest?: boolean;
}

/** A deletion that takes other objects with it. */
interface Cascade {
	readonly began: number;
	/** Undefined while finalizers hold it up. */
	readonly ended: number | undefined;
}

/** Whether the object must be recreated manually. */
export function isMissed(object: KubeObject | Unreadable): boolean {
	return isUnreadable(object) || !isRecreated(object);
}

/** At most one deleted object for each key. */
export function* deletedObjects(
	history: KeptHistory,
	root: string,
	{ accepts, at, isLatest = false }: Search,
): Generator<undefined, DeletedObject[]> {
	const parse = keyParser(root);
	const cascades = new Map<string, Cascade | undefined>();
	const cascadeAt = (key: string) => {
		if (!cascades.has(key)) {
			cascades.set(key, lastCascade(history, key));
		}
		return cascades.get(key);
	};
	const found: DeletedObject[] = [];
	for (const key of history.range(root)) {
		yield;
		const parts = parse(key);
		if (accepts(parts)) {
			const own = containersOf(root, key, parts).flatMap(each => cascadeAt(each) ?? []);
			// An object belongs to the first deletion after its creation.
			const cascade =
				at === undefined ? own.toSorted((a, b) => a.began - b.began) : [{ began: at + 1, ended: undefined }];
			const deleted = deletedAtKey(history, root, { key, parts }, cascade, isLatest && at === undefined);
			if (deleted && (at === undefined || deleted.timing === 'existed')) {
				found.push(deleted);
			}
		}
	}
	return found;
}

/** The keys of the objects whose deletion deletes this one. */
function containersOf(root: string, key: string, { namespace, definition, builtIn }: RegistryKey): string[] {
	if (builtIn?.kind === 'Namespace' || builtIn?.kind === 'CustomResourceDefinition') {
		return [key];
	}
	return [namespace && `${root}namespaces/${namespace}`, definition && definitionKey(root, definition)].flatMap(
		each => each ?? [],
	);
}

function lastCascade(history: KeptHistory, key: string): Cascade | undefined {
	for (const lifetime of lifetimesOf(history, key)) {
		const began = markedAt(history, lifetime);
		if (began !== undefined || isDeleted(lifetime)) {
			const ended = lifetime.end ?? (lifetime.isCompacted ? history.oldest : undefined);
			return began === undefined ? undefined : { began, ended };
		}
	}
	return undefined;
}

function deletedAtKey(
	history: KeptHistory,
	root: string,
	{ key, parts }: Pick<DeletedObject, 'key' | 'parts'>,
	cascades: readonly Cascade[],
	isLatest: boolean,
): DeletedObject | undefined {
	const isPending = cascades.some(({ ended }) => ended === undefined);
	const candidates = lifetimesOf(history, key)
		.filter(lifetime => isPending || isDeleted(lifetime))
		.map(lifetime => judged(history, lifetime, cascades));
	const chosen = candidates.find(({ timing }) => isLatest || timing === 'existed') ?? candidates[0];
	// API servers also keep records of their own, which have no name.
	if (!chosen || !(isUnreadable(chosen.object) || chosen.object.metadata.name)) {
		return undefined;
	}
	const { object, revision } = chosen;
	const serviceKey = `${root}services/specs/${parts.namespace}/${parts.name}`;
	const service = parts.builtIn?.kind === 'Endpoints' ? objectAt(history, serviceKey, revision) : undefined;
	const isTransient = parts.builtIn !== undefined && transientKinds.has(groupKindOf(parts.builtIn));
	const hasSuccessor = candidates.slice(0, candidates.indexOf(chosen)).some(each => each.deletedAt !== undefined);
	return {
		...chosen,
		key,
		parts,
		hasSuccessor,
		isRecreated: isUnreadable(object) ? isTransient : isRecreated(object, service?.object),
	};
}

function judged(
	history: KeptHistory,
	lifetime: Lifetime,
	cascades: readonly Cascade[],
): Omit<DeletedObject, 'key' | 'parts' | 'isRecreated' | 'hasSuccessor'> {
	const { end, isCompacted, existsAgain } = lifetime;
	const began = markedAt(history, lifetime) ?? end;
	const last = versionBefore(history, lifetime, began ?? Infinity);
	const born = Math.min(last.createRevision, lifetime.changes.at(-1)?.main ?? Infinity);
	const cascade = cascades.find(each => born < each.began);
	const common = { deletedAt: isCompacted ? history.oldest : end, isCompacted, existsAgain };
	if (!cascade) {
		return { ...last, ...common, timing: cascades.length > 0 ? 'created-later' : undefined };
	}
	if ((began ?? common.deletedAt ?? Infinity) < cascade.began) {
		return { ...last, ...common, timing: 'deleted-earlier' };
	}
	// Controllers change objects while others around them disappear.
	const version = last.revision < cascade.began ? last : versionBefore(history, lifetime, cascade.began);
	return { ...version, ...common, timing: isCompacted && began === undefined ? undefined : 'existed' };
}
