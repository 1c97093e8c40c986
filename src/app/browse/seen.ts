import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import type { Collected } from '../../engine/collect.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { etcdPlaces } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { keyOf, type Named } from '../../kubernetes/analysis/lookup.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { KubeObject, Listing } from '../../model/kubernetes.ts';
import { gradeFinding } from '../../report/grade.ts';
import type { Row } from './rows.ts';

/** What the rows of a cluster show: its facts, and what the checks made of them. */
export interface Seen extends Collected {
	/** Errors and warnings that are no mere improvements, with their grade as their severity. */
	readonly problems: readonly Finding[];
}

export function readSeen({ facts, gaps }: Collected, report?: Report): Seen {
	return { facts, gaps, problems: report ? listProblems(report.verdicts, report) : noProblems };
}

const noProblems: readonly Finding[] = [];

// Until a cluster is judged again, its reports have the same verdicts.
const listProblems = memoize((_: Report['verdicts'], report: Report) =>
	findingsOf(report)
		.filter(({ severity, isHygiene }) => severity !== 'info' && !isHygiene)
		.map(finding => ({ ...finding, severity: gradeFinding(report, finding) })),
);

export function findProblems({ problems }: Seen, object: KubeObject | Named): readonly Finding[] {
	return indexProblems(problems).get(keyOf(object)) ?? [];
}

/** A finding about a workload also belongs to the pods that it names. */
const indexProblems = memoize((problems: readonly Finding[]) => {
	const entries = problems.flatMap(finding => {
		const { subject, pods = [] } = finding;
		if (subject.kind !== 'object') {
			return [];
		}
		const named = [{ ...subject, kind: subject.kindName }, ...pods.map(name => ({ ...subject, kind: 'Pod', name }))];
		return [...new Set(named.map(keyOf))].map(key => ({ key, finding }));
	});
	const groups = Map.groupBy(entries, ({ key }) => key);
	return new Map([...groups].map(([key, own]) => [key, own.map(({ finding }) => finding)]));
});

/** Without the pods of applications, of which there can be tens of thousands. */
export function keepSystemPods(facts: Partial<Facts>): Partial<Facts> {
	return facts.pods ? { ...facts, pods: filterSystemPods(facts.pods) } : facts;
}

const filterSystemPods = memoize((pods: Listing): Listing => {
	const namespaces = new Set<string | undefined>(etcdPlaces.map(({ namespace }) => namespace));
	return { ...pods, objects: pods.objects.filter(({ metadata }) => namespaces.has(metadata.namespace)) };
});

/** In place of a section whose list could not be read. That the API server does not respond has its own row. */
export function makeGapRow(section: Pick<Row, 'id' | 'label'>, seen: Seen, list: 'nodes' | 'pods'): Row | undefined {
	const gap = seen.facts.apiServerHealth?.silence ? undefined : seen.gaps[list];
	return gap === undefined ? undefined : { ...section, description: t('not known'), mark: 'unknown', details: [gap] };
}
