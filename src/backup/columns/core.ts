import {
	conditionOf,
	jsonEntriesOf,
	fieldOf,
	itemsOf,
	numberOf,
	textOf,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { kubeletVersionOf, labelsOf } from '../../kubernetes/analysis/nodes.ts';
import {
	ageColumn,
	column,
	integer,
	nameColumn,
	orNone,
	textColumn,
	wide,
	type Column,
	type Columns,
} from './column.ts';
import { podRowOf } from '../pod-row.ts';

const createdAt = column('Created At', ({ metadata }) => metadata.creationTimestamp ?? '');

export const coreColumns: Columns = {
	pods: [
		nameColumn,
		column('Ready', pod => {
			const { ready, containers } = podRowOf(pod);
			return `${ready}/${containers}`;
		}),
		column('Status', pod => podRowOf(pod).status),
		column('Restarts', (pod, ageOf) => {
			const { restarts, restartedAt } = podRowOf(pod);
			return restarts > 0 && restartedAt !== undefined ? `${restarts} (${ageOf(restartedAt)} ago)` : String(restarts);
		}),
		ageColumn,
		column('IP', pod => orNone(textOf(pod, 'status', 'podIP')), wide),
		column('Node', pod => orNone(textOf(pod, 'spec', 'nodeName')), wide),
		column('Nominated Node', pod => orNone(textOf(pod, 'status', 'nominatedNodeName')), wide),
		column('Readiness Gates', readinessGates, wide),
	],
	nodes: [
		nameColumn,
		column('Status', nodeStatus),
		column('Roles', node => orNone(rolesOf(node).sort().join())),
		ageColumn,
		column('Version', kubeletVersionOf),
		column('Internal-IP', node => addressOf(node, 'InternalIP'), wide),
		column('External-IP', node => addressOf(node, 'ExternalIP'), wide),
		column('OS-Image', node => nodeInfo(node, 'osImage'), wide),
		column('Kernel-Version', node => nodeInfo(node, 'kernelVersion'), wide),
		column('Container-Runtime', node => nodeInfo(node, 'containerRuntimeVersion'), wide),
	],
	namespaces: [nameColumn, column('Status', each => textOf(each, 'status', 'phase') ?? ''), ageColumn],
	events: [
		column('Last Seen', (event, ageOf) => ageOf(lastSeen(event) ?? firstSeen(event))),
		column('Type', event => textOf(event, 'type') ?? ''),
		column('Reason', event => textOf(event, 'reason') ?? ''),
		column('Object', event => {
			const kind = textOf(event, 'involvedObject', 'kind') ?? '';
			return `${kind.toLowerCase()}/${textOf(event, 'involvedObject', 'name') ?? ''}`;
		}),
		column('Subobject', event => textOf(event, 'involvedObject', 'fieldPath') ?? '', wide),
		column('Source', sourceOf, wide),
		column('Message', event => (textOf(event, 'message') ?? '').trim()),
		column('First Seen', (event, ageOf) => ageOf(firstSeen(event)), wide),
		column('Count', event => numberOf(event, 'series', 'count') ?? (numberOf(event, 'count') || 1), {
			...wide,
			...integer,
		}),
		{ ...nameColumn, ...wide },
	],
	configmaps: [nameColumn, count('Data', 'data', 'binaryData'), ageColumn],
	secrets: [nameColumn, column('Type', secret => textOf(secret, 'type') ?? ''), count('Data', 'data'), ageColumn],
	'leases.coordination.k8s.io': [
		nameColumn,
		column('Holder', lease => textOf(lease, 'spec', 'holderIdentity') ?? ''),
		ageColumn,
	],
	'priorityclasses.scheduling.k8s.io': [
		nameColumn,
		column('Value', each => numberOf(each, 'value') ?? 0, integer),
		column('Global-Default', each => each['globalDefault'] === true),
		ageColumn,
		textColumn('PreemptionPolicy', 'preemptionPolicy'),
	],
	'customresourcedefinitions.apiextensions.k8s.io': [nameColumn, createdAt],
	'clusterroles.rbac.authorization.k8s.io': [nameColumn, createdAt],
	'roles.rbac.authorization.k8s.io': [nameColumn, createdAt],
	'clusterrolebindings.rbac.authorization.k8s.io': bindingColumns(),
	'rolebindings.rbac.authorization.k8s.io': bindingColumns(),
};

function bindingColumns(): Column[] {
	const subjects = (kind: string) => (binding: KubeObject) =>
		itemsOf(binding, 'subjects')
			.filter(subject => textOf(subject, 'kind') === kind)
			.map(each => `${kind === 'ServiceAccount' ? `${textOf(each, 'namespace') ?? ''}/` : ''}${textOf(each, 'name')}`)
			.join(', ');
	const byKind = ['User', 'Group', 'ServiceAccount'].map(kind => column(`${kind}s`, subjects(kind), wide));
	return [nameColumn, column('Role', roleOf), ageColumn, ...byKind];
}

function roleOf(binding: KubeObject): string {
	return `${textOf(binding, 'roleRef', 'kind')}/${textOf(binding, 'roleRef', 'name')}`;
}

function count(name: string, ...fields: readonly string[]): Column {
	return column(name, object => fields.flatMap(field => jsonEntriesOf(object, field)).length, integer);
}

function readinessGates(pod: KubeObject): string {
	const gates = itemsOf(pod, 'spec', 'readinessGates').map(gate => textOf(gate, 'conditionType') ?? '');
	const open = gates.filter(gate => conditionOf(pod, gate)?.status === 'True');
	return gates.length > 0 ? `${open.length}/${gates.length}` : '<none>';
}

function nodeStatus(node: KubeObject): string {
	const ready = conditionOf(node, 'Ready');
	const isCordoned = fieldOf(node, 'spec', 'unschedulable') === true;
	const word = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
	return isCordoned ? `${word},SchedulingDisabled` : word;
}

const rolePrefix = 'node-role.kubernetes.io/';

function rolesOf(node: KubeObject): string[] {
	const labels = Object.entries(labelsOf(node));
	const named = labels
		.filter(([label]) => label.startsWith(rolePrefix))
		.map(([label]) => label.slice(rolePrefix.length));
	return [
		...named,
		...labels.filter(([label, role]) => label === 'kubernetes.io/role' && role).map(([, role]) => role),
	];
}

function addressOf(node: KubeObject, type: string): string {
	const address = itemsOf(node, 'status', 'addresses').find(each => textOf(each, 'type') === type);
	return orNone(textOf(address, 'address'));
}

function nodeInfo(node: KubeObject, field: string): string {
	return textOf(node, 'status', 'nodeInfo', field) || '<unknown>';
}

function lastSeen(event: KubeObject): string | undefined {
	return textOf(event, 'series', 'lastObservedTime') ?? textOf(event, 'lastTimestamp');
}

function firstSeen(event: KubeObject): string | undefined {
	return textOf(event, 'firstTimestamp') ?? textOf(event, 'eventTime');
}

function sourceOf(event: KubeObject): string {
	const component = textOf(event, 'source', 'component') || textOf(event, 'reportingComponent');
	const host = textOf(event, 'source', 'host') || textOf(event, 'reportingInstance');
	return [component, host].filter(Boolean).join(', ');
}
