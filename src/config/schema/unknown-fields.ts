import type { Site } from '../analysis/config-tree.ts';
import { isOpenApi, knownApiVersions, shapeAt, shapeOf, shapeToCheck } from './config-fields.ts';
import { talos } from './document-shape.ts';
import type { FieldShapes } from './field-shape.ts';
import { mismatchesOf } from './decode.ts';

export interface UnknownField {
	readonly site: Site;
	readonly name: string;
	readonly known: FieldShapes;
	/** API versions that have the field at the same path. */
	readonly elsewhere?: readonly string[];
}

/** Fields that do not exist in the document's API version. */
export function* unknownFieldsOf(root: Site): Generator<UnknownField> {
	const { apiVersion, kind: group } = root.document;
	const kind = group.split('/')[1] ?? '';
	const shape = shapeToCheck(root.document) ?? (group === 'talos' ? talos : undefined);
	for (const mismatch of shape ? mismatchesOf(root, shape) : []) {
		// `$patch` and similar fields are directives for Kustomize.
		if (mismatch.kind === 'unknown' && !mismatch.name.startsWith('$')) {
			const { site, name, known } = mismatch;
			// kind adds metadata to its documents, to match patches.
			if (root.document.isPart && name === 'metadata' && site.path.length === 1) {
				continue;
			}
			// A section among the arguments has a path that this version allows.
			const others = shapeAt(shape, site.path) === undefined ? knownApiVersions : [];
			const elsewhere = others.filter(version => shapeAt(shapeOf(version, kind), site.path) !== undefined);
			// With an open version, a field is unknown if no version has it.
			if (isOpenApi(apiVersion) && elsewhere.length > 0) {
				continue;
			}
			yield { site, name, known, ...(elsewhere.length > 0 && { elsewhere }) };
		}
	}
}
