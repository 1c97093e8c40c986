import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';
import { isMissed } from '../../backup/deleted-objects.ts';
import { groupVersionOf, type StoredResource } from '../../backup/resources.ts';
import { ApiError } from '../../kubernetes/client/api-client.ts';
import { rawPages } from '../../kubernetes/client/lists.ts';
import {
	itemsOf,
	objectLabel,
	referenceOf,
	textOf,
	type KubeObject,
	type ObjectReference,
} from '../../model/kubernetes.ts';
import type { KubernetesResource } from '../../model/kubernetes-resources.ts';
import type { StoredReadable } from './diagnose-backup.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';

export interface Difference {
	readonly object: ObjectReference;
	/** What happened since the backup. `replaced` is another object with the same name. */
	readonly what: 'deleted' | 'changed' | 'replaced' | 'created';
}

export interface Differences {
	readonly found: readonly Difference[];
	/** Resources that could not be compared, with the reason. */
	readonly gaps: readonly string[];
}

/**
 * Compares the metadata of all objects that users create: those of controllers follow from them. Reads no contents. An object
 * has changed if a program wrote to other fields than the status.
 */
export async function compareClusters(
	backup: StoredReadable,
	live: ReadableCluster,
	signal: AbortSignal,
): Promise<Differences> {
	const found: Difference[] = [];
	const gaps: string[] = [];
	// Each resource once, whichever version is served.
	for (const resource of new Map(backup.resources.map(each => [each.prefix, each])).values()) {
		try {
			const before = await objectsOf(backup, resource, signal);
			const now = await objectsOf(live, resource, signal).catch((error: unknown) => {
				// A backup knows every built-in resource, also those that the cluster has not enabled.
				if (before.size === 0 && error instanceof ApiError && error.status === 404) {
					return before;
				}
				throw error;
			});
			found.push(...differencesOf(before, now));
		} catch (error) {
			if (!(error instanceof ExpectedError) || signal.aborted) {
				throw error;
			}
			gaps.push(t('{0}: {1}', resource.plural, error.message));
		}
	}
	return { found, gaps };
}

async function objectsOf(
	{ client, discovery }: ReadableCluster,
	resource: StoredResource,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, KubeObject>> {
	const { group, version, plural, namespaced, kind } = resource;
	const asked: KubernetesResource = { group, versions: [version], plural, namespaced, metadataOnly: true };
	const objects = new Map<string, KubeObject>();
	const served = await discovery.versionOf(asked, signal);
	for await (const { items } of served === undefined ? [] : rawPages(client, asked, served, {}, signal)) {
		for (const { metadata } of Array.isArray(items) ? items.filter(isObject) : []) {
			// The metadata of an API object.
			const object = { apiVersion: groupVersionOf(resource), kind, metadata } as unknown as KubeObject;
			if (isMissed(object)) {
				objects.set(objectLabel(referenceOf(object)), object);
			}
		}
	}
	return objects;
}

function differencesOf(before: ReadonlyMap<string, KubeObject>, now: ReadonlyMap<string, KubeObject>): Difference[] {
	const names = new Set([...before.keys(), ...now.keys()]);
	return [...names].flatMap((name): Difference[] => {
		const [old, current] = [before.get(name), now.get(name)];
		const object = old ?? current;
		const what =
			old === undefined
				? 'created'
				: current === undefined
					? 'deleted'
					: // Of an encrypted object, only the name is known.
						old.metadata.uid === ''
						? undefined
						: old.metadata.uid !== current.metadata.uid
							? 'replaced'
							: writesOf(old) !== writesOf(current)
								? 'changed'
								: undefined;
		return object && what ? [{ object: referenceOf(object), what }] : [];
	});
}

/** Who wrote fields other than the status, and when. */
function writesOf(object: KubeObject): string {
	const entries = itemsOf(object, 'metadata', 'managedFields').filter(each => textOf(each, 'subresource') !== 'status');
	return entries
		.map(each => [textOf(each, 'manager'), textOf(each, 'time')].join(' '))
		.sort()
		.join('\n');
}
