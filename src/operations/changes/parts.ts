import type { Run } from '../../app/diagnosis.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { conditionOf, isUnhealthy, type Condition } from '../../host/analysis/condition.ts';
import { componentIn, machinesOf, nodeSubject, type Machine } from '../../host/analysis/machine.ts';
import { endpointsOfService, isEndpointReady } from '../../kubernetes/analysis/endpoints.ts';
import { findLastRenewal, isRenewedWithin } from '../../kubernetes/analysis/leases.ts';
import { findByName } from '../../kubernetes/analysis/lookup.ts';
import { readyPodsOf } from '../../kubernetes/analysis/recovery.ts';
import { acceptsWrites } from '../../kubernetes/analysis/state.ts';
import type { Facts } from '../../model/facts.ts';
import {
	conditionOf as conditionOfObject,
	covers,
	numberOf,
	objectLabel,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { subjectKey } from '../../model/subject.ts';
import type { Part } from './diagnosis-shape.ts';

export interface SeenPart extends Part {
	readonly state: 'works' | 'starting' | 'fails' | 'unknown';
}

export interface SeenParts {
	readonly parts: readonly SeenPart[];
	/** The lists that were read completely. */
	readonly lists: readonly string[];
}

/** What works in a run, by the judgments of the diagnosis itself. */
export function readParts({ report, collected: { facts } }: Pick<Run, 'report' | 'collected'>): SeenParts {
	const machines = machinesOf(facts.hosts ?? []);
	const objects = readObjects(facts);
	return {
		parts: [
			...machines.flatMap(partsOfHost),
			...partsOfEtcd(report),
			...partsOfApi(report, facts),
			...partsOfNodes(facts, machines),
			...objects.parts,
		],
		lists: [...machines.map(connectionsOf), ...(covers(facts.nodes) ? ['nodes'] : []), ...objects.lists],
	};
}

function stateIf(works: boolean): SeenPart['state'] {
	return works ? 'works' : 'fails';
}

const states: Readonly<Record<Condition, SeenPart['state']>> = {
	works: 'works',
	starting: 'starting',
	failing: 'fails',
	down: 'fails',
	unknown: 'unknown',
};

/** A diagnosis tests the connections for which it has time, so one that it leaves out has not failed. */
function connectionsOf({ name }: Machine): string {
	return `connections ${name}`;
}

function partsOfHost(machine: Machine): SeenPart[] {
	const { name: host, state } = machine;
	const subject = subjectKey(nodeSubject(machine));
	const components = state.components.map(one => ({
		id: `component ${host} ${one.component}`,
		name: t('{0} on {1}', one.component, host),
		subject,
		state: states[conditionOf(one, state)],
	}));
	const kubeconfigs = state.kubeconfigs.flatMap(({ path, health }) =>
		health && (isUnhealthy(health) || health.outcome !== 'error')
			? {
					id: `kubeconfig ${host} ${path}`,
					name: t('the server in {0} on {1}', path, host),
					list: connectionsOf(machine),
					state: stateIf(!isUnhealthy(health)),
				}
			: [],
	);
	const connections = (state.connections ?? [])
		.filter(({ outcome }) => outcome !== 'unknown')
		.map(({ url, outcome }) => ({
			id: `connection ${host} ${url}`,
			name: t('the connection from {0} to {1}', host, url),
			list: connectionsOf(machine),
			state: stateIf(outcome === 'works'),
		}));
	const login = { id: `host ${host}`, name: t('access to the host {0}', host), state: 'works' } as const;
	return [...components, login, ...kubeconfigs, ...connections];
}

function partsOfEtcd({ cluster, state, votes = [], members }: Report): SeenPart[] {
	const subjectOf = (id: string): string => subjectKey({ kind: 'member', id, endpoint: '' });
	// Without a member list, the votes are only an estimate from the endpoints.
	const ofVoters = votes
		.filter(({ id, endpoint }) => id !== endpoint)
		.map(({ id, name, state: vote }): SeenPart => ({
			id: `vote ${id}`,
			name: t('the vote of {0}', name),
			subject: subjectOf(id),
			state: vote === 'unknown' ? vote : stateIf(vote === 'votes'),
		}));
	const ofClients = members
		.filter(({ id, asked }) => id !== '' && asked)
		.map(({ id, name, endpoint, reachable }) => ({
			id: `member ${id}`,
			name: t('client access to {0}', name || endpoint),
			subject: subjectOf(id),
			state: stateIf(reachable),
		}));
	if (!state || state.reads === 'unknown') {
		return [...ofVoters, ...ofClients];
	}
	const reads = stateIf(state.reads === 'work');
	return [
		{ id: 'reads', name: t('reads from etcd'), state: reads },
		{ id: 'writes', name: t('writes to etcd'), state: stateIf(state.writes !== 'fail') },
		...ofVoters,
		...ofClients,
		// A member that starts a cluster of its own also serves reads.
		...(reads === 'works' ? [{ id: `etcd ${cluster.id}`, name: t('etcd cluster {0}', cluster.id), state: reads }] : []),
	];
}

function partsOfApi({ kubernetes: api }: Report, { nodes, pods }: Partial<Facts>): SeenPart[] {
	return api
		? [
				{ id: 'api', name: t('the Kubernetes API'), state: stateIf(api.isReady) },
				{ id: 'lists', name: t('access to the Kubernetes objects'), state: (nodes ?? pods) ? 'works' : 'unknown' },
			]
		: [];
}

/** A node stays Ready for 40 s or more after its kubelet has lost the API server, so a new kubelet must first renew the lease. */
function partsOfNodes(facts: Partial<Facts>, machines: readonly Machine[]): SeenPart[] {
	const leases = Map.groupBy(facts.leases?.objects ?? [], ({ metadata }) => `${metadata.namespace}/${metadata.name}`);
	return (facts.nodes?.objects ?? []).map(node => {
		const { name } = node.metadata;
		const host = machines.find(({ state }) => state.nodeName === name)?.state;
		const startedAt = (host && componentIn(host, 'kubelet', 'k3s')?.process?.startedAt) ?? 0;
		const own = leases.get(`kube-node-lease/${name}`) ?? [];
		const renewedAt = findLastRenewal(own);
		const isReady = conditionOfObject(node, 'Ready')?.status === 'True';
		const isNew = isReady && renewedAt > 0 && renewedAt < startedAt;
		const state = isNew ? 'starting' : stateIf(isReady && !own.some(lease => hasLapsed(lease, facts)));
		return { ...describeObject('v1', 'Node', node), list: 'nodes', state };
	});
}

/** The grace period of the node controller before Kubernetes 1.32. */
const lapseMs = 40_000;

function hasLapsed(lease: KubeObject, { leases, now = 0 }: Partial<Facts>): boolean {
	return leases !== undefined && !isRenewedWithin(leases, lease, now, lapseMs);
}

const workloadKinds = { deployments: 'Deployment', statefulSets: 'StatefulSet', daemonSets: 'DaemonSet' } as const;

/** Without writes or without a controller manager, the status of an object is that of the past. */
function readObjects(facts: Partial<Facts>): SeenParts {
	const parts: SeenPart[] = [];
	const lists: string[] = [];
	const ofManager = facts.leases && findByName(facts.leases, 'kube-system', 'kube-controller-manager');
	if (!acceptsWrites(facts) || (ofManager && hasLapsed(ofManager, facts))) {
		return { parts, lists };
	}
	for (const list of ['deployments', 'statefulSets', 'daemonSets'] as const) {
		const listing = facts[list];
		for (const workload of listing?.objects.filter(wantsPods) ?? []) {
			const state = stateIf(readyPodsOf(workload) > 0);
			parts.push({ ...describeObject('apps/v1', workloadKinds[list], workload), list, state });
		}
		lists.push(...(covers(listing) ? [list] : []));
	}
	const { services, endpointSlices } = facts;
	if (services && endpointSlices && covers(services) && covers(endpointSlices)) {
		for (const service of services.objects) {
			const { namespace, name } = service.metadata;
			const state = stateIf(endpointsOfService(endpointSlices.objects, namespace, name).some(isEndpointReady));
			parts.push({ ...describeObject('v1', 'Service', service), list: 'services', state });
		}
		lists.push('services');
	}
	return { parts, lists };
}

function wantsPods(workload: KubeObject): boolean {
	return (numberOf(workload, 'spec', 'replicas') ?? numberOf(workload, 'status', 'desiredNumberScheduled') ?? 1) > 0;
}

function describeObject(apiVersion: string, kind: string, { metadata }: KubeObject): Part {
	const { name, namespace } = metadata;
	const place = { name, ...(namespace !== undefined && { namespace }) };
	const subject = subjectKey({ kind: 'object', apiVersion, kindName: kind, ...place });
	return { id: subject, name: objectLabel({ apiVersion, kind, ...place }), subject };
}
