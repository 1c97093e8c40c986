import { conditionOf, fieldOf, itemsOf, numberOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { kubectlAge } from '../kubectl-age.ts';
import {
	ageColumn,
	column,
	integer,
	nameColumn,
	orNone,
	pairs,
	selectorText,
	textColumn,
	wide,
	type AgeOf,
	type Column,
	type Columns,
} from './column.ts';

export const workloadColumns: Columns = {
	'deployments.apps': [
		nameColumn,
		column('Ready', readyReplicas),
		status('Up-to-date', 'updatedReplicas'),
		status('Available', 'availableReplicas'),
		ageColumn,
		...templateColumns(),
		selectorColumn(),
	],
	'replicasets.apps': [
		nameColumn,
		column('Desired', each => numberOf(each, 'spec', 'replicas') ?? 1, integer),
		status('Current', 'replicas'),
		status('Ready', 'readyReplicas'),
		ageColumn,
		...templateColumns(),
		selectorColumn(),
	],
	'statefulsets.apps': [nameColumn, column('Ready', readyReplicas), ageColumn, ...templateColumns()],
	'daemonsets.apps': [
		nameColumn,
		status('Desired', 'desiredNumberScheduled'),
		status('Current', 'currentNumberScheduled'),
		status('Ready', 'numberReady'),
		status('Up-to-date', 'updatedNumberScheduled'),
		status('Available', 'numberAvailable'),
		column('Node Selector', each => orNone(pairs(each, 'spec', 'template', 'spec', 'nodeSelector').join())),
		ageColumn,
		...templateColumns(),
		selectorColumn(),
	],
	'jobs.batch': [
		nameColumn,
		column('Status', jobStatus),
		column('Completions', completions),
		column('Duration', jobDuration),
		ageColumn,
		...templateColumns(),
		selectorColumn(),
	],
	'cronjobs.batch': [
		nameColumn,
		textColumn('Schedule', 'spec.schedule'),
		textColumn('Timezone', 'spec.timeZone', '<none>'),
		column('Suspend', each => (fieldOf(each, 'spec', 'suspend') === true ? 'True' : 'False')),
		column('Active', each => itemsOf(each, 'status', 'active').length, integer),
		column('Last Schedule', (each, ageOf) => {
			const time = textOf(each, 'status', 'lastScheduleTime');
			return orNone(time && ageOf(time));
		}),
		ageColumn,
		...templateColumns('spec', 'jobTemplate'),
		selectorColumn('spec', 'jobTemplate'),
	],
	'poddisruptionbudgets.policy': [
		nameColumn,
		textColumn('Min Available', 'spec.minAvailable', 'N/A'),
		textColumn('Max Unavailable', 'spec.maxUnavailable', 'N/A'),
		status('Allowed Disruptions', 'disruptionsAllowed'),
		ageColumn,
	],
};

function status(name: string, field: string): Column {
	return column(name, object => numberOf(object, 'status', field) ?? 0, integer);
}

function readyReplicas(object: KubeObject): string {
	return `${numberOf(object, 'status', 'readyReplicas') ?? 0}/${numberOf(object, 'spec', 'replicas') ?? 1}`;
}

/** `owner` is the path of the object whose `spec` has the pod template. */
function templateColumns(...owner: readonly string[]): Column[] {
	const texts = (field: string) => (object: KubeObject) =>
		itemsOf(object, ...owner, 'spec', 'template', 'spec', 'containers')
			.map(container => textOf(container, field))
			.join();
	return [column('Containers', texts('name'), wide), column('Images', texts('image'), wide)];
}

function selectorColumn(...owner: readonly string[]): Column {
	return column('Selector', object => selectorText(fieldOf(object, ...owner, 'spec', 'selector')), wide);
}

function jobStatus(job: KubeObject): string {
	const firstTrue = (...types: readonly string[]) => types.find(type => conditionOf(job, type)?.status === 'True');
	const unfinished = job.metadata.deletionTimestamp
		? 'Terminating'
		: firstTrue('Suspended', 'FailureTarget', 'SuccessCriteriaMet');
	return firstTrue('Complete', 'Failed') ?? unfinished ?? 'Running';
}

function completions(job: KubeObject): string {
	const parallelism = numberOf(job, 'spec', 'parallelism') ?? 0;
	const wanted = numberOf(job, 'spec', 'completions') ?? (parallelism > 1 ? `1 of ${parallelism}` : 1);
	return `${numberOf(job, 'status', 'succeeded') ?? 0}/${wanted}`;
}

function jobDuration(job: KubeObject, ageOf: AgeOf): string {
	const [start, end] = [textOf(job, 'status', 'startTime'), textOf(job, 'status', 'completionTime')];
	if (start === undefined) {
		return '';
	}
	return end === undefined ? ageOf(start) : kubectlAge(Date.parse(end) - Date.parse(start));
}
