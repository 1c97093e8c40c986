import { finish } from '../../base/node/yielding.ts';
import { etcdPodsIn, type EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import {
	etcdSetsIn,
	isOfEtcdSet,
	labelOfSet,
	podsOfSet,
	type EtcdSet,
} from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { reportingEvents } from '../../kubernetes/events/report.ts';
import type { EventLink } from '../../kubernetes/events/correlation.ts';
import type { EventGroup } from '../../kubernetes/events/groups.ts';
import type { EventFilter } from '../../kubernetes/events/filter.ts';
import type { KeptEvent } from '../../kubernetes/events/history.ts';
import type { Finding, Severity } from '../../model/finding.ts';
import {
	conditionOf,
	jsonEntriesOf,
	itemsOf,
	objectLabel,
	numberOf,
	referenceOf,
	textOf,
	type KubeObject,
	type Listing,
	type ObjectReference,
} from '../../model/kubernetes.ts';
import { isControlPlane, isReady, kubeletVersionOf } from '../../kubernetes/analysis/nodes.ts';
import {
	containerFlags,
	containerStatusesOf,
	controlPlanePods,
	nodeNameOf,
	phaseOf,
} from '../../kubernetes/analysis/pods.ts';
import type { ResourceName } from '../../model/kubernetes-resources.ts';
import { ageOf } from '../../kubernetes/analysis/time.ts';
import { quorumOf, type MemberSummary } from '../../model/members.ts';
import { shortAge } from '../../base/short-age.ts';
import { t } from '../../base/localize.ts';
import { isSecretName, removed, withoutSecretsIn } from '../../base/secrets.ts';

/** One row below a cluster in the sidebar. */
export interface Row {
	/** Unique within its section and stable over updates. */
	readonly id: string;
	readonly label: string;
	readonly description: string;
	/** Missing if there is no problem. */
	readonly severity?: Severity;
	readonly isUnknown?: boolean;
	readonly tooltip?: string;
	/** The object that a click opens. */
	readonly object?: ObjectReference;
	/** The StatefulSet whose etcd a click diagnoses. */
	readonly diagnoses?: { readonly namespace: string; readonly name: string };
	readonly children: readonly Row[];
}

export const sectionNames = ['controlPlane', 'etcd', 'etcdSets', 'nodes', 'workloads', 'events'] as const;
export type SectionName = (typeof sectionNames)[number];

/** Resources that each section watches. */
export const sectionLists: Readonly<Record<SectionName, readonly ResourceName[]>> = {
	controlPlane: ['nodes', 'leases', 'pods'],
	etcd: ['pods'],
	etcdSets: ['statefulSets', 'pods'],
	nodes: ['nodes'],
	workloads: ['pods'],
	events: ['kubeEvents'],
};

/** Filters pods: of tens of thousands, only those in a section are kept in memory. */
export function isShown(object: KubeObject): boolean {
	switch (object.kind) {
		case 'Pod':
			return (
				['kube-system', 'openshift-etcd'].includes(object.metadata.namespace ?? '') ||
				troubleOf(object) !== undefined ||
				isOfEtcdSet(object)
			);
		case 'StatefulSet':
			return isOfEtcdSet(object);
		case 'Lease':
			return object.metadata.namespace === 'kube-system';
		default:
			return true;
	}
}

export interface Surroundings {
	/** Milliseconds since 1970. */
	readonly now: number;
	readonly cluster: string;
	/** From the latest run, to show which pod is the leader. */
	readonly members: readonly MemberSummary[];
	/** From the latest run, to link events to findings. */
	readonly findings?: readonly Finding[];
	readonly filter?: EventFilter;
	/** Events that the API server has deleted. */
	readonly kept?: readonly KeptEvent[];
}

export type Lists = Partial<Readonly<Record<ResourceName, readonly KubeObject[]>>>;

export async function rowsOf(section: SectionName, lists: Lists, around: Surroundings): Promise<Row[]> {
	const { nodes = [], pods = [], leases = [], kubeEvents = [], statefulSets = [] } = lists;
	switch (section) {
		case 'controlPlane':
			return [...leaderRows(leases, around), ...nodes.filter(isControlPlane).map(node => planeRow(node, pods))];
		case 'etcd':
			return etcdPodsIn(pods).map(pod => memberRow(pod, pods, around));
		case 'etcdSets':
			return etcdSetsIn(statefulSets, pods).map(setRow);
		case 'nodes':
			return nodes.map(nodeRow);
		case 'workloads':
			return pods.flatMap(pod => podRows(pod, around)).sort((a, b) => a.label.localeCompare(b.label));
		case 'events':
			return eventRows(kubeEvents, around);
	}
}

/** Leaders of components that use leader election. */
function leaderRows(leases: readonly KubeObject[], { now }: Surroundings): Row[] {
	const leading = ['kube-controller-manager', 'kube-scheduler'];
	return leases
		.filter(({ metadata }) => metadata.namespace === 'kube-system' && leading.includes(metadata.name))
		.map(lease => {
			const holder = textOf(lease, 'spec', 'holderIdentity')?.replace(/_.*$/, '') ?? '';
			const age = ageOf(now, textOf(lease, 'spec', 'renewTime')) ?? Infinity;
			const isLost = age > (numberOf(lease, 'spec', 'leaseDurationSeconds') ?? 15) * 1000;
			return {
				id: `lease/${lease.metadata.name}`,
				label: lease.metadata.name,
				description: isLost ? t('no leader for {0}', shortAge(age)) : t('leader: {0}', holder),
				...(isLost && { severity: 'error' as const }),
				object: referenceOf(lease),
				children: [],
			};
		});
}

function planeRow(node: KubeObject, pods: readonly KubeObject[]): Row {
	const own = controlPlanePods(pods).filter(pod => nodeNameOf(pod) === node.metadata.name);
	const children = own.map(staticPodRow);
	const missing = own.length === 0;
	return {
		...nodeRow(node),
		id: `plane/${node.metadata.name}`,
		...(missing && { description: t('no static pods found') }),
		children,
	};
}

function staticPodRow(pod: KubeObject): Row {
	const statuses = containerStatusesOf(pod);
	const restarts = statuses.reduce((sum, each) => sum + each.restarts, 0);
	const trouble = troubleOf(pod);
	const flags = itemsOf(pod, 'spec', 'containers').flatMap(container =>
		Object.entries(containerFlags(container)).map(
			([flag, value]) => `--${flag}=${isSecretName(flag) ? removed : withoutSecretsIn(value)}`,
		),
	);
	return {
		id: `pod/${pod.metadata.name}`,
		label: pod.metadata.name,
		description: [trouble ?? t('ready'), ...(restarts > 0 ? [t('{0} restarts', restarts)] : [])].join(', '),
		...(trouble !== undefined && { severity: 'error' }),
		object: referenceOf(pod),
		children: flags.map((flag, index) => ({
			id: `flag/${pod.metadata.name}/${index}`,
			label: flag,
			description: '',
			children: [],
		})),
	};
}

function memberRow(pod: EtcdPod, pods: readonly KubeObject[], { members }: Surroundings): Row {
	const object = pods.find(({ metadata }) => metadata.name === pod.name && metadata.namespace === pod.namespace);
	const trouble = object && troubleOf(object);
	const member = members.find(({ name }) => name === pod.memberName);
	const words = [
		...(member && member.role !== 'unknown' ? [roleInWords(member.role)] : []),
		...(member?.version === undefined ? [] : [member.version]),
		trouble ?? t('pod ready'),
		t('on {0}', pod.node),
	];
	return {
		id: `member/${pod.name}`,
		label: pod.memberName,
		description: words.join(', '),
		tooltip: `${pod.namespace}/${pod.name}\n${pod.clientUrl}`,
		...(trouble !== undefined && { severity: 'error' }),
		...(object && { object: referenceOf(object) }),
		children: [],
	};
}

function setRow(set: EtcdSet): Row {
	const id = `set/${labelOfSet(set)}`;
	const members = podsOfSet(set).map(({ name, memberName, node, object, exists }): Row => {
		const trouble = exists ? troubleOf(object) : t('no pod');
		return {
			id: `${id}/${name}`,
			label: memberName,
			description: [trouble ?? t('pod ready'), ...(node === '' ? [] : [t('on {0}', node)])].join(', '),
			...(trouble !== undefined && { severity: 'error' }),
			...(exists && { object: referenceOf(object) }),
			children: [],
		};
	});
	const ready = members.filter(({ severity }) => severity === undefined).length;
	const { namespace, name } = set;
	const diagnose = { id: `${id}/diagnose`, label: t('Diagnose etcd'), description: '', diagnoses: { namespace, name } };
	return {
		id,
		label: labelOfSet(set),
		description: t('{0} of {1} pods ready', ready, members.length),
		...(ready < members.length && { severity: ready < quorumOf(members.length) ? 'error' : 'warning' }),
		children: [...members, { ...diagnose, children: [] }],
	};
}

function roleInWords(role: 'leader' | 'follower' | 'learner'): string {
	return { leader: t('leader'), follower: t('follower'), learner: t('learner') }[role];
}

function nodeRow(node: KubeObject): Row {
	const ready = conditionOf(node, 'Ready');
	const roles = jsonEntriesOf(node, 'metadata', 'labels').flatMap(([label]) =>
		label.startsWith('node-role.kubernetes.io/') ? [label.slice('node-role.kubernetes.io/'.length)] : [],
	);
	const isCordoned = node['spec'] !== undefined && Object(node['spec']).unschedulable === true;
	const state = isReady(node) ? t('ready') : ready?.status === 'False' ? t('not ready') : t('status unknown');
	const words = [state, ...(isCordoned ? [t('cordoned')] : []), ...roles, kubeletVersionOf(node)];
	return {
		id: `node/${node.metadata.name}`,
		label: node.metadata.name,
		description: words.filter(word => word !== '').join(', '),
		...(!isReady(node) && { severity: 'error', tooltip: `${ready?.reason ?? ''}\n${ready?.message ?? ''}` }),
		object: referenceOf(node),
		children: [],
	};
}

function podRows(pod: KubeObject, { now }: Surroundings): Row[] {
	const trouble = troubleOf(pod);
	if (trouble === undefined) {
		return [];
	}
	const age = ageOf(now, pod.metadata.creationTimestamp);
	const { namespace = '', name, uid } = pod.metadata;
	const words = [trouble, nodeNameOf(pod) ?? '', age === undefined ? '' : shortAge(age)];
	return [
		{
			id: `pod/${uid}`,
			label: `${namespace}/${name}`,
			description: words.filter(word => word !== '').join(', '),
			severity: phaseOf(pod) === 'Pending' ? 'warning' : 'error',
			object: referenceOf(pod),
			children: [],
		},
	];
}

/** Why a pod needs attention; undefined if it does not. */
function troubleOf(pod: KubeObject): string | undefined {
	const phase = phaseOf(pod);
	if (phase === 'Succeeded') {
		return undefined;
	}
	const waiting = containerStatusesOf(pod).find(
		({ waiting: why }) => why && !/^(ContainerCreating|PodInitializing)$/.test(why.reason),
	);
	if (waiting?.waiting) {
		return waiting.waiting.reason;
	}
	if (phase === 'Failed') {
		return textOf(pod, 'status', 'reason') ?? t('failed');
	}
	if (phase === 'Pending') {
		return conditionOf(pod, 'PodScheduled')?.status === 'False' ? t('not scheduled') : t('pending');
	}
	return conditionOf(pod, 'Ready')?.status === 'False' ? t('not ready') : undefined;
}

function spanOf({ first, last, nodes }: EventGroup, now: number): string {
	const ages = [...new Set([first, last])].map(at => t('{0} ago', shortAge(now - at)));
	return [ages.join(' – '), ...nodes].join(', ');
}

/** The finding or cause that an event is linked to, and the rule for the link. */
function linkRow({ words, finding, cause }: EventLink, id: string): Row {
	const label = finding ? finding.message : `${cause?.reason ?? ''} ${cause?.label ?? ''}`;
	return { id, label, description: words, children: [] };
}

/** Limit for readability; a filter finds the other rows. */
const maxRows = 200;

async function eventRows(
	objects: readonly KubeObject[],
	{ now, cluster, findings = [], kept = [], filter = {} }: Surroundings,
): Promise<Row[]> {
	const listing: Listing = { served: true, objects };
	const { groups, links } = await finish(
		reportingEvents({ now, kubeEvents: listing }, { cluster, findings, kept, filter }),
	);
	const rows = groups.slice(0, maxRows).map((group): Row => {
		const about = group.object ?? group.objects[0];
		const words = [
			`${group.isLowerBound ? '≥' : '×'}${group.count}`,
			shortAge(now - group.last),
			about ? objectLabel(about) : '',
		];
		return {
			id: `event/${group.key}`,
			label: group.reason,
			description: words.filter(word => word !== '').join(' · '),
			tooltip: `${group.message}\n${spanOf(group, now)}`,
			...(group.severity !== 'info' && { severity: group.severity }),
			...(about && { object: about }),
			children: (links.get(group.key) ?? []).map((link, index) => linkRow(link, `event/${group.key}/${index}`)),
		};
	});
	const more = groups.length - rows.length;
	return more > 0
		? [
				...rows,
				{
					id: 'more',
					label: t('{0} more rows', more),
					description: t('run "quorum events" to list them'),
					children: [],
				},
			]
		: rows;
}
