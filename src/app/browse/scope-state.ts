import { memoize } from '../../base/memoize.ts';
import { isFinished, isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { inNamespace } from '../../kubernetes/analysis/selectors.ts';
import { findUnsettledPods } from '../../kubernetes/analysis/workloads/unsettled-pods.ts';
import type { Finding } from '../../model/finding.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { decideMark, findWorstMark, type Mark, type Row } from './rows.ts';
import type { Seen } from './seen.ts';

type Scope = NonNullable<Row['scope']>;

/** A row of a namespace, a kind or an object, with what the watched lists and the findings say of it now. */
export function addLiveState(row: Row, seen: Seen): Row {
	if (!row.scope) {
		return row;
	}
	const key = joinScope(row.scope);
	const { pods } = seen.facts;
	const mark = markProblems(seen.problems).get(key) ?? (pods && markUnready(pods.objects).get(key)) ?? row.mark;
	const listed = listWatchedPods(row, seen);
	return { ...row, mark, ...(listed && { description: String(listed.length) }) };
}

/** For the row of the pods of a namespace, if all pods are known. */
export function listWatchedPods({ id, scope }: Row, { facts, gaps }: Seen): readonly KubeObject[] | undefined {
	const isOfPods = id === 'pods' && scope?.kind === 'Pod' && scope.name === undefined;
	return isOfPods && facts.pods && !facts.savedObjects && gaps.pods === undefined
		? inNamespace(facts.pods.objects, scope.namespace)
		: undefined;
}

const markProblems = memoize((problems: readonly Finding[]) => {
	const marks = new Map<string, Mark>();
	for (const finding of problems) {
		const { subject, pods = [] } = finding;
		if (subject.kind === 'object') {
			const { namespace, kindName: kind, name } = subject;
			const objects = [{ namespace, kind, name }, ...pods.map(pod => ({ namespace, kind: 'Pod', name: pod }))];
			objects.forEach(object => raise(marks, object, decideMark([finding])));
		}
	}
	return marks;
});

const markUnready = memoize((pods: readonly KubeObject[]) => {
	const marks = new Map<string, Mark>();
	for (const { metadata } of findUnsettledPods(pods).filter(pod => !isPodReady(pod) && !isFinished(pod))) {
		raise(marks, { namespace: metadata.namespace, kind: 'Pod', name: metadata.name }, 'unready');
	}
	return marks;
});

function raise(marks: Map<string, Mark>, object: Required<Scope>, mark: Mark): void {
	const { namespace, kind } = object;
	for (const key of [object, { namespace, kind }, { namespace }].map(joinScope)) {
		marks.set(key, findWorstMark([mark, marks.get(key) ?? mark]));
	}
}

function joinScope({ namespace, kind, name }: Scope): string {
	return [namespace, kind, name].join(' ');
}
