import type { Candidate, Surroundings } from '../../../backup/restoration.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import type { Lists } from '../../../kubernetes/client/lists.ts';
import { kubernetesResources, type KubernetesResource } from '../../../model/kubernetes-resources.ts';
import { referenceOf, type KubeObject, type ObjectReference } from '../../../model/kubernetes.ts';
import { PermissionError } from '../../../model/permission.ts';
import type { LiveObjects } from './live-objects.ts';

export interface Reader {
	readonly live: LiveObjects;
	readonly lists: Lists;
	readonly signal: AbortSignal;
}

/** Reads what the objects to restore depend on, or compete with. */
export async function readSurroundings(
	candidates: readonly Candidate[],
	reader: Reader,
	canRestore: boolean,
): Promise<Surroundings> {
	const definitions = new Map<string, KubeObject>();
	const stored = new Map(
		candidates.flatMap(({ definition }) => (definition ? [[definition.object.metadata.name, definition.object]] : [])),
	);
	for (const [name, object] of stored) {
		const reference = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', name };
		// A user who cannot read definitions cannot create one either.
		const present = await readOr(object, reference, reader.live);
		if (present) {
			definitions.set(name, present);
		}
	}
	const claims: KubeObject[] = [];
	for (const claim of candidates.flatMap(each => each.claims ?? [])) {
		const present = await readOr(undefined, referenceOf(claim), reader.live);
		if (present && !present.metadata.deletionTimestamp) {
			claims.push(present);
		}
	}
	const has = (kinds: RegExp) => candidates.some(({ object }) => kinds.test(object.kind));
	const { persistentVolumes, services } = kubernetesResources;
	const needsVolumes = has(/^(PersistentVolume(Claim)?|StatefulSet|Namespace)$/);
	return {
		volumes: { present: needsVolumes ? await listAll(persistentVolumes, reader) : [], canRestore },
		services: has(/^Service$/) ? ((await listAll(services, reader)) ?? []) : [],
		definitions,
		claims,
	};
}

/** Returns `denied` without the permission. */
async function readOr(
	denied: KubeObject | undefined,
	reference: ObjectReference,
	live: LiveObjects,
): Promise<KubeObject | undefined> {
	try {
		return await live.read(reference);
	} catch (error) {
		if (error instanceof ApiError && error.status === 403) {
			return denied;
		}
		throw error;
	}
}

/** Undefined without the permission. */
async function listAll(
	resource: KubernetesResource,
	{ lists, signal }: Reader,
): Promise<readonly KubeObject[] | undefined> {
	try {
		return (await lists.all(resource, signal)).objects;
	} catch (error) {
		if (error instanceof PermissionError) {
			return undefined;
		}
		throw error;
	}
}
