import { keyOf, lookUp } from '../../../kubernetes/analysis/lookup.ts';
import { templateOfRevision } from '../../../kubernetes/analysis/workloads/bad-rollout.ts';
import { listOwnRevisions } from '../../../kubernetes/analysis/workloads/revisions.ts';
import type { Facts } from '../../../model/facts.ts';
import { fieldOf, isWhole, jsonEntriesOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';
import { listFieldDifferences } from '../field-differences.ts';
import type { Difference, Failing } from '../state-source.ts';
import { toObjectItem } from './object-items.ts';
import { listFailingObjects } from './object-relations.ts';

/** A rollout that is older than the first symptom by more than this has worked. Quorum default. */
const recentMs = 3_600_000;
const maxWorkloads = 20;

/** The last rollout of each workload that fails, from its ReplicaSets or ControllerRevisions. */
export function listRevisions(facts: Partial<Facts>, failing: Failing): Difference[] {
	const { now = 0 } = facts;
	const workloads = listFailingObjects(facts, failing)
		.filter(({ kind }) => /^(?:Deployment|DaemonSet|StatefulSet)$/.test(kind))
		.slice(0, maxWorkloads)
		.flatMap(named => lookUp(facts, named) ?? []);
	return workloads.filter(isWhole).flatMap(workload => {
		const [present, previous] = listOwnRevisions(facts, workload);
		// The list of revisions can be older than the workload.
		if (
			!present ||
			!previous ||
			listFieldDifferences(templateOfRevision(present), fieldOf(workload, 'spec', 'template')).length > 0
		) {
			return [];
		}
		const [since = 0, createdAt = 0] = [previous, present].map(({ metadata }) =>
			Date.parse(metadata.creationTimestamp ?? ''),
		);
		// A rollback uses an old revision again, so its time is not known.
		if (!(createdAt >= since && createdAt > (failing.trouble.since ?? now) - recentMs)) {
			return [];
		}
		const { lastChange } = workload.metadata;
		const by = lastChange && Math.abs(Date.parse(lastChange.time) - createdAt) < 5000 && { by: lastChange.manager };
		const after = { ...withTemplate(workload, present), writtenAt: createdAt, ...by };
		return [
			{ source: 'objects', before: { ...withTemplate(workload, previous), writtenAt: 0 }, after, item: after, since },
		];
	});
}

function withTemplate(workload: KubeObject, revision: KubeObject): StateItem {
	const spec = { ...Object.fromEntries(jsonEntriesOf(workload, 'spec')), template: templateOfRevision(revision) };
	const { generation: _generation, by: _by, ...item } = toObjectItem({ ...workload, spec }, undefined);
	return { ...item, name: keyOf(workload) };
}
