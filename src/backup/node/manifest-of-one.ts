import { createsClaim } from '../set-claims.ts';
import { manifestsOf, type Manifests } from './manifests.ts';
import { fullNameOf, type Deletion, type Deletions } from './undelete.ts';

/** One of the deleted objects with its claims, as if it was asked for by name. */
export function manifestOfOne(deletions: Deletions, deletion: Deletion, reveal: boolean): Manifests {
	const object = deletion.candidate?.object;
	const found = deletions.found
		.filter(each => each === deletion || (object !== undefined && createsClaim(object, each.parts)))
		.map(each => ({ ...each, reason: undefined }));
	const wanted = { kind: object?.kind, name: fullNameOf(deletion.parts), all: false };
	return manifestsOf({ ...deletions, wanted, found, recreated: [] }, reveal);
}
