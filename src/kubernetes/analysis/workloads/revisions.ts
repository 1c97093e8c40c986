import { isWhole, numberOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { Lists } from '../lookup.ts';
import { controllerOf } from '../owners.ts';
import { inNamespace } from '../selectors.ts';

/** Of a Deployment, a ReplicaSet or a ControllerRevision. NaN if it has none. */
export function readRevisionNumber(revision: KubeObject): number {
	return numberOf(revision, 'revision') ?? Number(revision.metadata.annotations?.['deployment.kubernetes.io/revision']);
}

/** The ReplicaSets or ControllerRevisions of a workload, newest first. */
export function listOwnRevisions(
	{ replicaSets, controllerRevisions }: Lists,
	{ kind, metadata }: KubeObject,
): KubeObject[] {
	const list = kind === 'Deployment' ? replicaSets : controllerRevisions;
	return inNamespace(list?.objects ?? [], metadata.namespace)
		.filter(each => controllerOf(each)?.uid === metadata.uid && isWhole(each) && readRevisionNumber(each) > 0)
		.sort((a, b) => readRevisionNumber(b) - readRevisionNumber(a));
}

/** Without a history, a revision is deleted as soon as it has no pods, and with it the way back. */
export function keepsHistory(workload: KubeObject): boolean {
	return numberOf(workload, 'spec', 'revisionHistoryLimit') !== 0;
}

/** Scaling also raises the generation, so that decides only if no revision was read. */
export function mayHaveEarlierRevision(lists: Lists, workload: KubeObject): boolean {
	const [newest] = listOwnRevisions(lists, workload);
	return keepsHistory(workload) && (newest ? readRevisionNumber(newest) : (workload.metadata.generation ?? 1)) > 1;
}
