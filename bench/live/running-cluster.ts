import { eventOf, nodeOf, nodes, podOf } from '../large-cluster.ts';

/** A large cluster in which the objects fit together: 1,500 Deployments with 10 pods each, of which 15 crash. */
export type Stored = readonly [key: string, object: object];

export const runningPods = 15_000;
const apps = 1500;
const namespaces = 50;
const hash = '6d5f7c9b8d';

const nameApp = (index: number) => ({ name: `app-${index % apps}`, namespace: `team-${index % namespaces}` });
const isCrashing = (index: number) => index % 100 === 0;
const makeUid = (kind: number, index: number) => `0000000${kind}-0000-4000-8000-${String(index).padStart(12, '0')}`;

function store<Metadata extends { name: string; namespace?: string }, Fields extends object>(
	path: string,
	apiVersion: string,
	kind: string,
	metadata: Metadata,
	fields: Fields,
) {
	const key = [path, metadata.namespace, metadata.name].filter(Boolean).join('/');
	const whole = { uid: crypto.randomUUID(), creationTimestamp: '2026-08-01T00:00:00Z', ...metadata };
	return [key, { apiVersion, kind, metadata: whole, ...fields }] as const;
}

/** `generation` counts how often the pod was replaced. */
export function makePod(index: number, generation = 0) {
	const [, pod] = podOf(index);
	const { name: app, namespace } = nameApp(index);
	const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `${app}-${hash}`, uid: makeUid(1, index % apps) };
	const metadata = {
		...pod.metadata,
		name: `${owner.name}-${(index + generation * runningPods).toString(36).padStart(5, 'x')}`,
		namespace,
		uid: makeUid(2, index + generation * runningPods),
		labels: { app, 'pod-template-hash': hash },
		ownerReferences: [{ ...owner, controller: true }],
	};
	const sources = [{ serviceAccountToken: { path: 'token' } }, { configMap: { name: 'kube-root-ca.crt' } }];
	const spec = {
		...pod.spec,
		// The pods of a Deployment are on different nodes.
		nodeName: `node-${(index + Math.trunc(index / apps)) % nodes}`,
		tolerations: ['not-ready', 'unreachable'].map(each => ({ key: `node.kubernetes.io/${each}`, operator: 'Exists' })),
		volumes: [
			{ name: 'config', configMap: { name: app } },
			{ name: 'kube-api-access', projected: { sources } },
		],
	};
	return store('pods', 'v1', 'Pod', metadata, { spec, status: pod.status });
}

export function makeCrashingPod(index: number): Stored {
	const [key, pod] = makePod(index);
	return [key, { ...pod, status: makePod(0)[1].status }];
}

/** All nodes have the one kubelet on this machine. */
export function makeNode(index: number, kubeletPort: number, ready = 'True'): Stored {
	const [key, node] = nodeOf(index);
	const lastHeartbeatTime = new Date().toISOString();
	const conditions = node.status.conditions.map(each => ({
		...each,
		lastHeartbeatTime,
		...(each.type === 'Ready' && { status: ready }),
	}));
	const addresses = [{ type: 'InternalIP', address: '127.0.0.1' }];
	const daemonEndpoints = { kubeletEndpoint: { Port: kubeletPort } };
	return [key, { ...node, status: { ...node.status, conditions, addresses, daemonEndpoints } }];
}

export function makeLease(index: number): Stored {
	const metadata = { name: `node-${index}`, namespace: 'kube-node-lease', uid: makeUid(3, index) };
	const renewTime = new Date().toISOString().replace('Z', '000Z');
	const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: metadata.name, uid: makeUid(4, index) }];
	const spec = { holderIdentity: metadata.name, leaseDurationSeconds: 40, renewTime };
	return store('leases', 'coordination.k8s.io/v1', 'Lease', { ...metadata, ownerReferences }, { spec });
}

export function makeEvent(index: number, podIndex: number, generation = 0): Stored {
	const [, event] = eventOf(index);
	const { name, namespace, uid } = makePod(podIndex, generation)[1].metadata;
	const lastTimestamp = new Date().toISOString().replace(/\.\d+/, '');
	const [type, reason, message] = isCrashing(podIndex)
		? ['Warning', 'BackOff', `Back-off restarting failed container app in pod ${name}`]
		: ['Normal', 'Started', 'Started container app'];
	const { metadata: _, ...fields } = event;
	const involvedObject = { kind: 'Pod', apiVersion: 'v1', namespace, name, uid };
	const metadata = { name: `${name}.${index.toString(16)}`, namespace };
	return store('events', 'v1', 'Event', metadata, { ...fields, involvedObject, type, reason, message, lastTimestamp });
}

/** `minReadySeconds` is a field that a person can change without a rollout. */
export function makeDeployment(index: number, minReadySeconds = 0): Stored {
	const named = nameApp(index);
	const [labels, replicas] = [{ app: named.name }, runningPods / apps];
	const ready = isCrashing(index) ? 0 : replicas;
	const { nodeName: _, ...spec } = makePod(index)[1].spec;
	const template = { metadata: { labels }, spec: { ...spec, volumes: spec.volumes.slice(0, 1) } };
	const conditions = [{ type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' }];
	const generation = minReadySeconds === 0 ? 1 : 2;
	const counts = { replicas, updatedReplicas: replicas, readyReplicas: ready, availableReplicas: ready };
	return store(
		'deployments',
		'apps/v1',
		'Deployment',
		{ ...named, uid: makeUid(5, index), generation },
		{
			spec: { replicas, minReadySeconds, selector: { matchLabels: labels }, template },
			status: { observedGeneration: generation, ...counts, conditions },
		},
	);
}

function* makeApp(index: number): Generator<Stored> {
	const named = nameApp(index);
	const [labels, replicas] = [{ app: named.name }, runningPods / apps];
	const ready = isCrashing(index) ? 0 : replicas;
	yield makeDeployment(index);
	yield store('configmaps', 'v1', 'ConfigMap', named, { data: { 'config.yaml': 'level: info' } });
	const ports = [{ name: 'http', port: 80, targetPort: 8080 }];
	yield store('services/specs', 'v1', 'Service', named, { spec: { clusterIP: 'None', selector: labels, ports } });
	const endpoints = Array.from({ length: replicas }, (_each, at) => ({
		addresses: [`10.244.${index % 250}.${at + 1}`],
		conditions: { ready: ready > 0 },
		targetRef: { kind: 'Pod', namespace: named.namespace, name: makePod(index + at * apps)[1].metadata.name },
	}));
	const ofService = { ...named, labels: { 'kubernetes.io/service-name': named.name } };
	yield store('endpointslices', 'discovery.k8s.io/v1', 'EndpointSlice', ofService, { addressType: 'IPv4', endpoints });
	if (index % 5 === 0) {
		yield store('poddisruptionbudgets', 'policy/v1', 'PodDisruptionBudget', named, {
			spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
			status: {
				expectedPods: replicas,
				currentHealthy: ready,
				desiredHealthy: 9,
				disruptionsAllowed: Math.sign(ready),
			},
		});
	}
}

/** Without the Leases, which must be new. */
export function* makeRunningCluster(kubeletPort: number): Generator<Stored> {
	for (let index = 0; index < runningPods; index++) {
		yield makePod(index);
		if (index < namespaces) {
			yield store('namespaces', 'v1', 'Namespace', { name: nameApp(index).namespace }, { status: { phase: 'Active' } });
		}
		if (index < nodes) yield makeNode(index, kubeletPort);
		if (index < apps) yield* makeApp(index);
		if (index % 5 === 0) yield makeEvent(index, index);
	}
}
