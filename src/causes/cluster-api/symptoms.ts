import { memoize } from '../../base/memoize.ts';
import { findingsFrom } from '../../engine/check.ts';
import type { Finding } from '../../model/finding.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { keyOf } from '../../kubernetes/analysis/lookup.ts';
import type { Blocker } from '../../kubernetes/cluster-api/blockers/blocker.ts';
import blocked from '../../kubernetes/cluster-api/checks/blocked.ts';

export const blockedCheck = 'cluster-api/blocked';

const bySubject = memoize((findings: readonly Finding[]) =>
	Map.groupBy(findings, ({ subject }) => subject.kind === 'object' && keyOf({ ...subject, kind: subject.kindName })),
);

export function findingsAbout(findings: readonly Finding[], objects: readonly KubeObject[]): Finding[] {
	return [...new Set(objects)].flatMap(each => bySubject(findings).get(keyOf(each)) ?? []);
}

/** The finding that reports a blocker; undefined while it is too young. */
export function findReport(
	{ object, kind, shared, condition }: Blocker,
	findings: readonly Finding[],
): Finding | undefined {
	return findingsFrom(blocked, findingsAbout(findings, [object])).find(
		({ data }) => data.kind === kind && data.shared === shared && data.condition === condition?.type,
	);
}
