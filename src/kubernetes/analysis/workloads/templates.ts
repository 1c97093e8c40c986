import { memoize } from '../../../base/memoize.ts';
import type { Facts } from '../../../model/facts.ts';
import { controllerOf } from '../owners.ts';
import { jsonEntriesOf, fieldOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';

/** A workload and its pod spec. */
export interface PodTemplate {
	readonly workload: KubeObject;
	readonly spec: Json | undefined;
	readonly labels: Readonly<Record<string, string>>;
}

export type TemplateFacts = Pick<Facts, 'deployments' | 'statefulSets' | 'daemonSets' | 'jobs' | 'cronJobs'>;

/** The pod templates of all workloads. Jobs of a CronJob are covered by it. */
export function podTemplatesOf({
	deployments,
	statefulSets,
	daemonSets,
	jobs,
	cronJobs,
}: TemplateFacts): PodTemplate[] {
	const direct = [
		...deployments.objects,
		...statefulSets.objects,
		...daemonSets.objects,
		...jobs.objects.filter(job => controllerOf(job) === undefined),
	];
	return [
		...direct.map(workload => templateAt(workload, ['spec', 'template'])),
		...cronJobs.objects.map(workload => templateAt(workload, ['spec', 'jobTemplate', 'spec', 'template'])),
	];
}

/** Cached: a watched workload stays the same object until it changes. */
const templateAt = memoize((workload: KubeObject, path: readonly string[]): PodTemplate => {
	const labels = jsonEntriesOf(workload, ...path, 'metadata', 'labels').flatMap(([key, value]) =>
		typeof value === 'string' ? [[key, value] as const] : [],
	);
	return { workload, spec: fieldOf(workload, ...path, 'spec'), labels: Object.fromEntries(labels) };
});
