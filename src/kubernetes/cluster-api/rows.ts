import type { ClusterApiRow, Tone } from './row.ts';
import { clusterApiCondition, isNegative, isPaused, newConditionsOf } from './objects.ts';
import { type Condition, type KubeObject, numberOf, referenceOf } from '../../model/kubernetes.ts';
import { t } from '../../base/localize.ts';

export function rowOf(object: KubeObject, label = `${object.kind}/${object.metadata.name}`): ClusterApiRow {
	const { metadata } = object;
	const marks = [
		...(metadata.deletionTimestamp === undefined ? [] : ['!! DELETED !!']),
		...(isPaused(object) ? ['!! PAUSED !!'] : []),
	];
	const condition = standingFor(object);
	return {
		label: [...marks, label].join(' '),
		object: referenceOf(object),
		...(condition && conditionColumns(condition)),
		tone: toneOf(condition),
		children: [],
	};
}

/**
 * Deleting for an object that is being deleted, and ScalingUp if a missing template or a version blocks it;
 * otherwise Available, or Ready if there is no Available. For a Machine it is
 * Ready, because Available only adds a delay.
 */
function standingFor(object: KubeObject): Condition | undefined {
	const deleting = clusterApiCondition(object, 'Deleting');
	if (object.metadata.deletionTimestamp !== undefined && deleting?.status === 'True') {
		return deleting;
	}
	const scaling = clusterApiCondition(object, 'ScalingUp');
	if (object.kind !== 'Cluster' && scaling?.status === 'True' && /not exist|VersionSkew/.test(scaling.message)) {
		return scaling;
	}
	switch (object.kind) {
		case 'Machine':
			return clusterApiCondition(object, 'Ready');
		case 'MachineHealthCheck':
			return clusterApiCondition(object, 'RemediationAllowed');
		case 'ByoHost':
			return clusterApiCondition(object, 'K8sNodeBootstrapSucceeded', 'K8sComponentsInstallationSucceeded');
		case 'ClusterClass':
			return clusterApiCondition(object, 'VariablesReady', 'VariablesReconciled');
		default:
			return clusterApiCondition(object, 'Available', 'Ready');
	}
}

function conditionColumns({
	type,
	status,
	severity,
	reason,
	lastTransitionTime,
	message,
}: Condition): Partial<ClusterApiRow> {
	const isGood = status === 'True' && !isNegative(type);
	return {
		status: `${type}: ${status}`,
		...(severity !== undefined && severity !== '' && { severity }),
		...(reason !== '' && { reason }),
		...(lastTransitionTime !== '' && { since: lastTransitionTime }),
		...(message !== '' && !isGood && { message }),
	};
}

/** Older conditions have a severity; for newer ones, the status determines the tone. */
export function toneOf(condition: Condition | undefined): Tone {
	if (condition === undefined) {
		return 'plain';
	}
	const { type, status, severity } = condition;
	if (status === 'Unknown') {
		return 'unknown';
	}
	if ((status === 'True') !== isNegative(type)) {
		return 'good';
	}
	switch (severity) {
		case 'Info':
			return 'info';
		case 'Warning':
			return 'warning';
		default:
			return isNegative(type) ? 'warning' : 'bad';
	}
}

export function replicasOf(object: KubeObject): Partial<ClusterApiRow> {
	const desired = numberOf(object, 'spec', 'replicas');
	const count = (...names: readonly string[]) => {
		const found = names.map(name => numberOf(object, 'status', name)).find(each => each !== undefined);
		return found === undefined ? undefined : String(found);
	};
	const [current, available] = [count('replicas'), count('availableReplicas')];
	const [ready, upToDate] = [count('readyReplicas'), count('upToDateReplicas', 'updatedReplicas')];
	return {
		...(desired !== undefined && { replicas: `${current ?? 0}/${desired}` }),
		...(available !== undefined && { available }),
		...(ready !== undefined && { ready }),
		...(upToDate !== undefined && { upToDate }),
	};
}

/** In the newer contract, a Cluster has the replica counts of all its parts. */
export function clusterReplicas(cluster: KubeObject): Partial<ClusterApiRow> {
	const sum = (field: string) =>
		['controlPlane', 'workers']
			.map(part => numberOf(cluster, 'status', part, field))
			.reduce((total, each) => (each === undefined ? total : (total ?? 0) + each), undefined);
	const columns = [
		['available', sum('availableReplicas')],
		['ready', sum('readyReplicas')],
		['upToDate', sum('upToDateReplicas')],
	] as const;
	const desired = sum('desiredReplicas');
	return {
		...(desired !== undefined && { replicas: `${sum('replicas') ?? 0}/${desired}` }),
		...Object.fromEntries(columns.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]))),
	};
}

/** For a single Machine: 1 if the condition is true, otherwise 0. */
export function machineColumns(machine: KubeObject): Partial<ClusterApiRow> {
	const conditions = newConditionsOf(machine);
	const columns = [
		['available', 'Available'],
		['ready', 'Ready'],
		['upToDate', 'UpToDate'],
	] as const;
	return Object.fromEntries(
		columns.flatMap(([column, type]) => {
			const condition = conditions.find(each => each.type === type);
			return condition === undefined ? [] : [[column, condition.status === 'True' ? '1' : '0']];
		}),
	);
}

/** Whether a child adds nothing to its parent: it is healthy, has no condition, or has the same state and reason. */
export function isEcho(parent: ClusterApiRow, child: ClusterApiRow, object: KubeObject | undefined): boolean {
	if (object === undefined || object.metadata.deletionTimestamp !== undefined) {
		return false;
	}
	const stateOf = (row: ClusterApiRow) => row.status?.replace(/^\w+: /, '');
	const isSame =
		stateOf(child) === stateOf(parent) && child.reason === parent.reason && child.severity === parent.severity;
	return child.status === undefined || child.tone === 'good' || isSame;
}

/** Combines siblings with the same state into one row, with their names as its message. */
export function groupedRows(rows: readonly ClusterApiRow[]): ClusterApiRow[] {
	const stateOf = ({ status, reason, severity, available, ready, upToDate, label }: ClusterApiRow) =>
		JSON.stringify([status, reason, severity, available, ready, upToDate, label.startsWith('!!')]);
	return [...Map.groupBy(rows, stateOf).values()].map(group => {
		const [first] = group;
		return first === undefined || group.length === 1 ? (first ?? emptyRow) : groupOfRows(first, group);
	});
}

const emptyRow: ClusterApiRow = { label: '', tone: 'plain', children: [] };

function groupOfRows(first: ClusterApiRow, group: readonly ClusterApiRow[]): ClusterApiRow {
	const names = group.map(row => row.object?.name ?? row.label);
	const { object: _object, message: _message, ...columns } = first;
	const sum = (column: 'available' | 'ready' | 'upToDate') =>
		first[column] === undefined
			? {}
			: { [column]: String(group.reduce((total, row) => total + Number(row[column] ?? 0), 0)) };
	const since = group
		.map(row => row.since)
		.filter(each => each !== undefined)
		.sort()
		.at(-1);
	return {
		...columns,
		label: `${first.label.startsWith('!! DELETED !!') ? '!! DELETED !! ' : ''}${t('{0} {0|Machine|Machines}...', group.length)}`,
		...sum('available'),
		...sum('ready'),
		...sum('upToDate'),
		...(since !== undefined && { since }),
		message: t('See {0}', names.length > 3 ? `${names.slice(0, 3).join(', ')}, ...` : names.join(', ')),
		children: [],
		members: group,
	};
}
