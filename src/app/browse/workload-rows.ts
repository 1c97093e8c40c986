import { t } from '../../base/localize.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { conditionOf } from '../../model/kubernetes.ts';
import { describeUnreadyPod, isPodReady, makePodRow, markPod } from './pod-rows.ts';
import { compareMarks, findWorstMark, joinWords, pageRows, type Row } from './rows.ts';
import { findProblems, makeGapRow, type Seen } from './seen.ts';
import { hasFailed, listWorkloads, type JudgedWorkload } from './workloads.ts';

/** With more failing workloads, their pods would push the others out of sight. */
const maxOpenOwners = 8;
const podsPerOwner = 5;

/** The pods of applications by their owner, the failing ones first. */
export async function makeWorkloadSection(seen: Seen): Promise<Row | undefined> {
	const section = { id: 'workloads', label: t('Workloads') };
	// With a gap, the list has only the control plane.
	if (!seen.facts.pods || seen.gaps.pods !== undefined) {
		return makeGapRow(section, seen, 'pods');
	}
	const all = await listWorkloads(seen.facts.pods, seen);
	const troubled = all.filter(({ mark }) => mark !== 'healthy').sort((a, b) => compareMarks(a.mark, b.mark));
	const healthy = all.filter(({ mark }) => mark === 'healthy');
	const isOpen = troubled.length <= maxOpenOwners;
	const listHealthy = () => pageRows(healthy, each => makeOwnerRow(each, seen, false));
	const ready = t('{0} ready', healthy.length);
	if (troubled.length === 0) {
		return all.length === 0 ? undefined : { ...section, description: ready, mark: 'healthy', children: listHealthy };
	}
	const failing = troubled.filter(isFailing).length;
	const unready = troubled.filter(({ mark }) => mark === 'unready').length;
	const warned = troubled.length - failing - unready;
	const others: Row = { id: 'ready', label: ready, description: '', mark: 'healthy', children: listHealthy };
	return {
		...section,
		description: joinWords(
			failing > 0 && t('{0} failing', failing),
			unready > 0 && t('{0} not ready', unready),
			warned > 0 && t('{0} with warnings', warned),
		),
		mark: findWorstMark(troubled.map(({ mark }) => mark)),
		children: () => [
			...pageRows(troubled, each => makeOwnerRow(each, seen, isOpen)),
			...(healthy.length > 0 ? [others] : []),
		],
	};
}

function isFailing({ mark, unready }: JudgedWorkload): boolean {
	return mark === 'error' || (mark === 'warning' && unready.length > 0);
}

function makeOwnerRow(workload: JudgedWorkload, seen: Seen, isOpen: boolean): Row {
	const { key, owner, pods, unready, problems, mark } = workload;
	const [only] = pods;
	if (owner.kind === 'Pod' && only) {
		return { ...makePodRow(only, seen, owner.name, owner.namespace ?? ''), id: key };
	}
	const sorted = pods
		.map(pod => ({ pod, mark: markPod(pod, seen) }))
		.sort((a, b) => compareMarks(a.mark, b.mark) || Number(hasFailed(a.pod)) - Number(hasFailed(b.pod)))
		.map(({ pod }) => pod);
	const running = pods.filter(pod => !hasFailed(pod)).length;
	const words = [owner.namespace, running > 0 && `${running - unready.length}/${running}`, owner.kind];
	const worst = sorted.find(pod => (!isPodReady(pod) && !hasFailed(pod)) || findProblems(seen, pod).length > 0);
	const reason = worst && !isPodReady(worst) ? describeUnreadyPod(worst, seen) : findCondition(workload, seen);
	return {
		id: key,
		label: owner.name,
		description: joinWords(reason ?? problems[0]?.title, ...words),
		mark,
		details: problems.map(({ message }) => message),
		object: owner,
		ownsPods: true,
		isOpen,
		// The others are on the rows of their pods.
		findings: problems.filter(
			({ subject, pods: names }) => !names && subject.kind === 'object' && subject.kindName !== 'Pod',
		),
		children: pods.length > 0 ? () => pageRows(sorted, pod => makePodRow(pod, seen), podsPerOwner) : undefined,
	};
}

/** The reason of the condition that a check reports, such as FailedCreate. */
function findCondition({ owner, problems }: JudgedWorkload, { facts }: Seen): string | undefined {
	const object = lookUp(facts, owner);
	const type = problems.map(({ data }) => data?.['condition']).find(each => each !== undefined);
	return (object && typeof type === 'string' && conditionOf(object, type)?.reason) || undefined;
}
