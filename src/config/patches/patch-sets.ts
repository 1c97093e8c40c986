import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { fileOf } from '../analysis/belonging-together.ts';
import { targetsOf } from '../analysis/config-check.ts';
import { hasPatchType } from '../analysis/patch-names.ts';
import { readConfiguration, readWithPatches, type Configuration } from '../kubeadm/configuration.ts';
import { listPatchFolders, readPatchDirectory } from './find-patches.ts';

/** A folder of patches, with the configuration that they are applied to. */
export interface PatchSet {
	readonly configuration: Configuration;
	/** False if no ClusterConfiguration was found for it, so that kubeadm's defaults stand for one. */
	readonly isComplete: boolean;
}

const cached = memoize((documents: readonly ConfigDocument[]) =>
	memoize((targets: Targets) => findSets(documents, targets)),
);

export function listPatchSets(documents: readonly ConfigDocument[], targets: Targets): readonly PatchSet[] {
	return cached(documents)(targets);
}

function findSets(documents: readonly ConfigDocument[], targets: Targets): PatchSet[] {
	const folders = [...listPatchFolders(documents).values()];
	const owners = folders.length === 0 ? [] : documents.filter(each => readPatchDirectory(each) !== undefined);
	const named = owners.map(owner =>
		readWithPatches(
			documents.filter(({ bundle }) => bundle === owner.bundle),
			targetsOf(owner, documents, targets),
			documents,
		),
	);
	return folders.flatMap((files): PatchSet[] => {
		const own = named.filter(({ patchFiles }) => patchFiles === files);
		const complete = own.find(({ cluster, isPart }) => cluster && !isPart);
		const isMeant = own.length > 0 || files.some(each => hasPatchType(fileOf(each)));
		return isMeant
			? [
					{
						configuration: complete ?? own[0] ?? readConfiguration([], targets, files),
						isComplete: complete !== undefined,
					},
				]
			: [];
	});
}
