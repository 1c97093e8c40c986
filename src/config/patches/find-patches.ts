import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { countCommonFolders, fileOf } from '../analysis/belonging-together.ts';
import { fieldAt, rootOf, sitesAt, type Site } from '../analysis/config-tree.ts';
import { hasPatchType, looksLikePatch, mayBePatch, readFileName } from '../analysis/patch-names.ts';
import { compareTexts } from '../kubeadm/extra-args.ts';
import { folderOf } from '../parse/document.ts';
import type { ParsedFile } from '../parse/manifest-set.ts';

type Documents = readonly ConfigDocument[];

/** Where a document of kubeadm has its `patches`. */
const patchSections = [[], ['apply'], ['node']];

/** The folder of patches that a document names, as written. */
export function readPatchDirectory(document: ConfigDocument): string | undefined {
	const site = findPatchDirectory(document);
	return site?.node.kind === 'scalar' ? site.node.text : undefined;
}

export function findPatchDirectory(document: ConfigDocument): Site | undefined {
	const sections = document.kind.startsWith('kubeadm/') ? patchSections : [];
	return sections.flatMap(section => fieldAt(rootOf(document), ...section, 'patches', 'directory') ?? [])[0];
}

const canBePatch = memoize(
	(document: ConfigDocument): boolean => !document.apiVersion.startsWith('kubeadm.') && mayBePatch(fileOf(document)),
);

/** Whether a document looks like a patch by itself. A whole manifest has the file name of one too. */
export const isPatchLike = memoize((document: ConfigDocument): boolean => {
	const isFragment = (): boolean =>
		/^(?:other\/(?:Pod)?|static-pod)$/.test(document.kind) &&
		sitesAt(rootOf(document), ['spec', 'containers', '*', 'command']).length === 0;
	return canBePatch(document) && (looksLikePatch(fileOf(document)) || isFragment());
});

/** The documents that can be patches, by folder, in the order in which kubeadm applies them. */
export const listPatchFolders = memoize((documents: Documents): ReadonlyMap<string, Documents> => {
	const sorted = documents
		.filter(canBePatch)
		.sort((a, b) => compareTexts(readFileName(fileOf(a)), readFileName(fileOf(b))));
	return Map.groupBy(sorted, ({ folder = '' }) => folder);
});

/**
 * The patches that a document names. Its path is one on the node, so the nearest folder of that name counts, or else the only
 * folder with patches beside it. Undefined if they are not among the documents.
 */
export function findPatches(owner: ConfigDocument, documents: Documents): Documents | undefined {
	const directory = readPatchDirectory(owner);
	if (directory === undefined) {
		return undefined;
	}
	const home = owner.folder ?? '';
	const closeness = (folder: string): number => countCommonFolders(home, folder);
	// Below its own folder, or beside that, as `files` is beside `templates` in a role.
	const isNear = (folder: string): boolean =>
		[folder, folderOf(folder), folderOf(folderOf(folder))].includes(home) ||
		folderOf(folder).replace(/(?:^|[/\\])(?:files|templates)$/, '') === folderOf(home);
	const folders = [...listPatchFolders(documents)].filter(([folder]) => isNear(folder));
	const name = readFileName(directory.replace(/(?<!\/)\/+$/, ''));
	// The editor has URIs.
	const named = folders.filter(([folder]) =>
		name === '.' ? folder === home : [name, encodeURIComponent(name.toWellFormed())].includes(readFileName(folder)),
	);
	const nearest = named.filter(([folder]) => named.every(([other]) => closeness(other) <= closeness(folder)));
	const beside = folders.filter(
		([folder, own]) => [folder, folderOf(folder)].includes(home) && own.some(each => hasPatchType(fileOf(each))),
	);
	const [only, rival] = nearest.length > 0 ? nearest : beside;
	return rival ? undefined : only?.[1];
}

/** The files among `others` with the patches that these files name. */
export function findPatchFiles(owners: readonly ParsedFile[], others: readonly ParsedFile[]): ParsedFile[] {
	const documents = others.flatMap(({ configs }) => configs);
	const named = new Set(owners.flatMap(({ configs }) => configs).flatMap(each => findPatches(each, documents) ?? []));
	return others.filter(({ configs }) => configs.some(each => named.has(each)));
}
