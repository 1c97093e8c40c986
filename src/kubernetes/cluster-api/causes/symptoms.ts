import { memoize } from '../../../base/memoize.ts';
import type { Finding } from '../../../model/finding.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { keyOf } from '../../analysis/lookup.ts';

export const blockedCheck = 'cluster-api/blocked';

const bySubject = memoize((findings: readonly Finding[]) =>
	Map.groupBy(findings, ({ subject }) => subject.kind === 'object' && keyOf({ ...subject, kind: subject.kindName })),
);

export function findingsAbout(findings: readonly Finding[], objects: readonly KubeObject[]): Finding[] {
	return [...new Set(objects)].flatMap(each => bySubject(findings).get(keyOf(each)) ?? []);
}
