import { isReady } from '../../kubernetes/analysis/nodes.ts';
import type { KubeObject } from '../../model/shapes/kube-object-shape.ts';
import type { PlacedAnswer } from './place-answers.ts';
import { ageIn } from './times.ts';

/**
 * The lists of ready nodes that have no node in common with the list before, in which only some were ready. They can be of another
 * cluster, such as one that a node has started by itself, and so end no fault.
 */
export function findListsOfOtherClusters(answers: readonly PlacedAnswer[]): PlacedAnswer[] {
	const others: PlacedAnswer[] = [];
	let known: readonly KubeObject[] = [];
	for (const answer of answers.filter(listsNodes)) {
		const listed = answer.drafts.map(({ object }) => object).filter(({ kind }) => kind === 'Node');
		const isAllReady = listed.length > 0 && listed.every(isReady);
		const wasPartlyReady = known.some(isReady) && !known.every(isReady);
		// New names are those of nodes that have replaced the others.
		const hasKnownName = listed.some(later => known.some(({ metadata }) => metadata.name === later.metadata.name));
		if (
			isAllReady &&
			wasPartlyReady &&
			hasKnownName &&
			!listed.some(later => known.some(earlier => canBeSame(earlier, later)))
		) {
			others.push(answer);
		} else {
			known = listed;
		}
	}
	return others;
}

/** Other text can follow the list without a prompt. */
function listsNodes({ listings, call, drafts }: PlacedAnswer): boolean {
	const hasNodes = drafts.some(({ object }) => object.kind === 'Node');
	return listings.some(({ kind }) => kind === 'Node') || (call?.isComplete === true && hasNodes);
}

/** No object gets younger. A table rounds its ages. */
function canBeSame({ metadata: earlier }: KubeObject, { metadata: later }: KubeObject): boolean {
	if (earlier.uid !== '' && later.uid !== '') {
		return earlier.uid === later.uid;
	}
	const isYounger = 2 * (ageIn(later.creationTimestamp) ?? Infinity) < (ageIn(earlier.creationTimestamp) ?? 0);
	return earlier.name === later.name && !isYounger;
}
