import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { skippedKind } from './config-tree.ts';

type Documents = readonly ConfigDocument[];

/** A file with one of these is a whole cluster or class. Several in one folder are other clusters, or variants of one. */
const headKinds: ReadonlySet<string> = new Set(['cluster-api/Cluster', 'cluster-api/ClusterClass']);

/**
 * The documents that count as evidence about a final one. A document with a doubt only stands for unknown objects, like a
 * template: a patch or the input of a test can differ from everything else.
 */
export const finalAmong = memoize((documents: Documents): Documents =>
	documents.some(({ doubts }) => doubts) ? documents.map(each => (each.doubts ? standInFor(each) : each)) : documents,
);

const standInFor = memoize((document: ConfigDocument): ConfigDocument => ({ ...document, kind: skippedKind }));

/** Of the documents in its folder, those that are applied with this one: only its file if the folder has several clusters. */
export function appliedWith(document: ConfigDocument, near: Documents): Documents {
	return splitByCluster(near)?.get(fileOf(document)) ?? near;
}

const splitByCluster = memoize((near: Documents) => {
	const heads = near.filter(({ kind }) => headKinds.has(kind));
	const hasSeveral = [...Map.groupBy(heads, ({ kind }) => kind).values()].some(
		same => new Set(same.map(fileOf)).size > 1,
	);
	return hasSeveral ? Map.groupBy(near, fileOf) : undefined;
});

export function fileOf({ bundle }: ConfigDocument): string {
	return bundle.replace(/(?:\|\d+|#template)$/, '');
}

/** The number of folders with which two paths both begin. */
export function countCommonFolders(one: string, other: string): number {
	const steps = one.split(/[/\\]/);
	const otherSteps = other.split(/[/\\]/);
	const index = steps.findIndex((step, at) => step !== otherSteps[at]);
	return index < 0 ? steps.length : index;
}
