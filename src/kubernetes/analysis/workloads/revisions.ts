import { isWhole, numberOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { Lists } from '../lookup.ts';
import { controllerOf } from '../owners.ts';
import { inNamespace } from '../selectors.ts';

function readRevisionNumber(revision: KubeObject): number {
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

/** Scaling also raises the generation, so that decides only if no revision was read. */
export function mayHaveEarlierRevision(lists: Lists, workload: KubeObject): boolean {
	const [newest] = listOwnRevisions(lists, workload);
	return (newest ? readRevisionNumber(newest) : (workload.metadata.generation ?? 1)) > 1;
}
